package dev.praetor.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.praetor.base.time.SleepingTimers;
import dev.praetor.build.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Covers old, broken and foreign servers; the end-to-end tests use a real one. Strings hold one byte per character. */
class PostgresProberTest {

    private static final String ACCEPTED = authentication(0, "");
    private static final String READY = message('Z', "I");
    private static final String STANDBY = message('S', "in_hot_standby\0on\0");

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final ServerSocket server;
    private String received = "";

    PostgresProberTest() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        timers.close();
    }

    @Test
    void checkWithoutARoleSendsOneQuery() throws Exception {
        assertThat(probe("disable", "", ACCEPTED + message('N', "Mnote\0\0") + READY + result("t")))
                .isEqualTo("passing Success (replica)");
        assertThat(received.substring(8))
                .isEqualTo("user\0u\0database\0db\0application_name\0praetor-check\0\0"
                        + message('Q', "SELECT pg_is_in_recovery()\0")
                        + message('X', ""));
    }

    @Test
    void ignoresTheRoleThatAPoolerHasCached() throws Exception {
        assertThat(probe("disable", "replica", ACCEPTED + STANDBY + READY + result("f")))
                .isEqualTo("critical wrong role: the server is a primary");
    }

    @Test
    void poolerWithoutItsDatabaseIsCritical() throws Exception {
        assertThat(probe("disable", "", ACCEPTED + READY + message('E', "SFATAL\0C08P01\0Mserver is down\0\0")))
                .isEqualTo("critical FATAL: server is down (SQLSTATE 08P01)");
    }

    @Test
    void missingFunctionFailsOnlyACheckWithARole() throws Exception {
        String response = ACCEPTED + READY + message('E', "SERROR\0C42883\0Mno such function\0\0") + READY;
        assertThat(probe("disable", "", response)).isEqualTo("passing Success");
        assertThat(probe("disable", "primary", response)).startsWith("critical ERROR: no such function");
    }

    @Test
    void serverThatHidesItsReplicationStateStillPasses() throws Exception {
        String role = ACCEPTED + READY + result("f");
        assertThat(probe("disable", "primary", role + message('E', "SERROR\0C42501\0Mdenied\0\0") + READY))
                .isEqualTo("passing Success (primary), but the server hides its replication state");
        assertThat(probe("disable", "primary", role + message('E', "SERROR\0C57014\0Mcanceled\0\0")))
                .startsWith("critical ERROR: canceled");
    }

    @Test
    void recognizesAFullServer() throws Exception {
        assertThat(probe("disable", "primary", message('E', "SFATAL\0C53300\0Mtoo many clients\0\0")))
                .isEqualTo("critical " + PostgresProber.FULL);
    }

    @Test
    void resultMustBeABoolean() throws Exception {
        assertThat(probe("disable", "", ACCEPTED + READY + READY)).contains("does not follow");
        assertThat(probe("disable", "", ACCEPTED + READY + result("x"))).contains("does not follow");
    }

    @Test
    void hashesThePasswordForMd5() throws Exception {
        assertThat(probe("disable", "", authentication(5, "salt") + ACCEPTED + READY + result("f")))
                .isEqualTo("passing Success (primary)");
        assertThat(received).contains(message('p', "md5f6dffa14399c8a7b1f3f74bacabd6a66\0"));
    }

    @Test
    void onlyPreferAcceptsAServerWithoutTls() throws Exception {
        assertThat(probe("prefer", "", "N" + ACCEPTED + READY + result("f"))).isEqualTo("passing Success (primary)");
        assertThat(probe("require", "", "N")).startsWith("critical the server does not support TLS");
        assertThat(probe("verify-full", "", "N")).startsWith("critical the server does not support TLS");
        assertThat(received).hasSize(8);
    }

    @Test
    void refusalIsTruncatedAndNeverEchoesThePassword() throws Exception {
        String error = message('E', "SFATAL\0C28P01\0M" + "bad s3cret ".repeat(100) + "\0\0");
        assertThat(probe("disable", "", authentication(3, "") + error))
                .startsWith("critical FATAL: bad hidden")
                .doesNotContain("s3")
                .contains("captured 200 of");
    }

    @Test
    void otherProtocolIsCritical() throws Exception {
        assertThat(probe("disable", "", "SSH-2.0\r\n")).startsWith("critical the response is not a PostgreSQL login");
    }

    @Test
    void silentServerTimesOut() {
        assertThat(run("prefer", "", "50ms", Dialer.PLAIN)).isEqualTo("critical i/o timeout");
    }

    @Test
    void obeysTheAddressFilter() {
        Dialer dialer = Dialer.restrictedTo(addresses -> {
            throw new IOException("forbidden");
        });
        assertThat(run("prefer", "", "1m", dialer)).isEqualTo("critical forbidden");
    }

    @Test
    void boundsTheBytesAndIterationsOfALogin() {
        assertThatIOException()
                .isThrownBy(() -> logIn(stream(ACCEPTED + STANDBY.repeat(3_000) + READY), new ByteArrayOutputStream()))
                .withMessageContaining("at most 65536 bytes");
        assertThatIOException()
                .isThrownBy(() -> scram(nonce -> authentication(11, challenge(nonce, Integer.MAX_VALUE))))
                .withMessage("the server requires 2147483647 SCRAM iterations; the limit is 100000");
    }

    @Test
    void scramServerMustProveThatItKnowsThePassword() {
        assertThatIOException()
                .isThrownBy(() -> scram(nonce -> authentication(11, challenge(nonce, 1)) + ACCEPTED + READY))
                .withMessageContaining("does not follow");
        assertThatIOException()
                .isThrownBy(() -> scram(nonce ->
                        authentication(11, challenge(nonce, 1)) + authentication(12, "v=AAAA") + ACCEPTED + READY))
                .withMessageContaining("signature");
    }

    @Test
    void mutatedResponsesFailOnlyWithIoExceptions() {
        Random random = new Random(Seed.VALUE);
        String login = authentication(5, "salt")
                + ACCEPTED
                + STANDBY
                + READY
                + result("t")
                + message('E', "SFATAL\0C3D000\0Mno\0\0");
        for (int run = 0; run < 2_000; run++) {
            Throwable failure = catchThrowable(() -> logIn(stream(mutate(login, random)), new ByteArrayOutputStream()));
            if (failure != null) {
                assertThat(failure).isInstanceOf(IOException.class);
            }
            assertThatIOException()
                    .isThrownBy(() -> scram(nonce -> mutate(
                            authentication(11, challenge(nonce, 1)) + authentication(12, "v=AAAA") + ACCEPTED + READY,
                            random)));
        }
    }

    private static String mutate(String text, Random random) {
        StringBuilder mutated = new StringBuilder(text);
        for (int left = random.nextInt(3); left >= 0; left--) {
            mutated.setCharAt(random.nextInt(text.length()), (char) random.nextInt(random.nextBoolean() ? 13 : 256));
        }
        return mutated.toString();
    }

    /** Probes a server that sends a fixed response, and returns the status and the output after the address. */
    private String probe(String sslMode, String role, String response) throws Exception {
        FutureTask<byte[]> session = new FutureTask<>(() -> {
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(response.getBytes(ISO_8859_1));
                return socket.getInputStream().readAllBytes();
            }
        });
        Thread.ofVirtual().start(session);
        String result = run(sslMode, role, "1m", Dialer.PLAIN);
        received = new String(session.get(), ISO_8859_1);
        return result;
    }

    private String run(String sslMode, String role, String timeout, Dialer dialer) {
        String fields = """
            "PostgreSQL":"postgres://u:s3cret@127.0.0.1:%d/db?sslmode=%s","Role":"%s","Timeout":"%s"
            """.formatted(server.getLocalPort(), sslMode, role, timeout);
        CheckResult result = new PostgresProber(Definitions.of(fields).probe(), 200, timers, dialer).probe();
        return result.status() + " " + result.output().split(": ", 2)[1];
    }

    /** Logs in to a server that requests SCRAM, and then sends a response that depends on the client's nonce. */
    @SuppressWarnings("InputStreamSlowMultibyteRead") // a message starts with a single-byte read
    private static void scram(UnaryOperator<String> response) throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        InputStream rest = new ByteArrayInputStream(new byte[0]) {
            @Override
            public synchronized int read() {
                if (count == 0) {
                    buf = response.apply(sent.toString(ISO_8859_1).split(",r=", 2)[1])
                            .getBytes(ISO_8859_1);
                    count = buf.length;
                }
                return super.read();
            }
        };
        logIn(new SequenceInputStream(stream(authentication(10, "SCRAM-SHA-256\0\0")), rest), sent);
    }

    private static void logIn(InputStream in, ByteArrayOutputStream out) throws IOException {
        var session = new PostgresLogin(new PostgresWire(in, out), PostgresUrl.parse("postgres://u:s3cret@127.0.0.1"));
        session.logIn();
        session.query(PostgresQueries.IN_RECOVERY, false);
    }

    /** The response to a query with one value. */
    private static String result(String value) {
        return message('T', "")
                + message('D', "\0\1" + integer(value.length()) + value)
                + message('C', "SELECT 1\0")
                + READY;
    }

    private static String challenge(String nonce, int iterations) {
        return "r=" + nonce + "server,s=c2FsdA==,i=" + iterations;
    }

    private static InputStream stream(String bytes) {
        return new ByteArrayInputStream(bytes.getBytes(ISO_8859_1));
    }

    private static String authentication(int step, String data) {
        return message('R', integer(step) + data);
    }

    private static String message(char type, String body) {
        return type + integer(4 + body.length()) + body;
    }

    private static String integer(int value) {
        return new String(ByteBuffer.allocate(4).putInt(value).array(), ISO_8859_1);
    }
}
