package dev.praetor.check;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.StringPreparation;
import com.ongres.scram.common.exception.ScramException;
import dev.praetor.check.PostgresWire.Message;
import java.io.IOException;
import java.util.List;

/** One PostgreSQL session, which logs in and ends without a query. Owned by the probing thread. */
final class PostgresLogin {

    /** Bounds the CPU time that a server can demand. PostgreSQL's default is 4,096. */
    static final int MAX_SCRAM_ITERATIONS = 100_000;

    private static final String SCRAM_SHA_256 = "SCRAM-SHA-256";

    private static final int AUTH_OK = 0;
    private static final int AUTH_PASSWORD = 3;
    private static final int AUTH_MD5 = 5;
    private static final int AUTH_SASL = 10;
    private static final int AUTH_SASL_CONTINUE = 11;
    private static final int AUTH_SASL_FINAL = 12;

    private final PostgresWire wire;
    private final PostgresUrl url;

    PostgresLogin(PostgresWire wire, PostgresUrl url) {
        this.wire = wire;
        this.url = url;
    }

    /** Runs the session, and returns the {@code in_hot_standby} parameter, or an empty string if it is missing. */
    String run() throws IOException {
        wire.sendStartup(url.user(), url.database());
        authenticate();
        String standby = "";
        // Until ReadyForQuery, the server can still refuse, for example because the database does not exist.
        for (Message message = wire.receive(); message.type() != 'Z'; message = wire.receive()) {
            List<String> parameter = message.type() == 'S' ? message.readStrings() : List.of();
            if (parameter.size() > 1 && parameter.getFirst().equals("in_hot_standby")) {
                standby = parameter.get(1);
            }
        }
        wire.sendTerminate();
        return standby;
    }

    private void authenticate() throws IOException {
        Message request = receiveAuthentication();
        int method = request.readInt();
        if (method == AUTH_OK) {
            return;
        }
        switch (method) {
            case AUTH_PASSWORD -> wire.sendPassword(password());
            case AUTH_SASL -> scram(request.readStrings());
            case AUTH_MD5 -> throw unsupported("MD5");
            default -> throw unsupported("type " + method);
        }
        expect(AUTH_OK);
    }

    private void scram(List<String> mechanisms) throws IOException {
        if (!mechanisms.contains(SCRAM_SHA_256)) {
            throw unsupported(String.join(" ", mechanisms).strip());
        }
        try {
            ScramClient client = ScramClient.builder()
                    .advertisedMechanisms(List.of(SCRAM_SHA_256))
                    // PostgreSQL takes the user from the startup message.
                    .username("*")
                    .password(password().toCharArray())
                    .stringPreparation(StringPreparation.POSTGRESQL_PREPARATION)
                    .build();
            wire.sendSaslStart(SCRAM_SHA_256, client.clientFirstMessage().toString());
            int iterations =
                    client.serverFirstMessage(expect(AUTH_SASL_CONTINUE)).getIterationCount();
            if (iterations > MAX_SCRAM_ITERATIONS) {
                throw new IOException("the server requires " + iterations + " SCRAM iterations; the limit is "
                        + MAX_SCRAM_ITERATIONS);
            }
            wire.sendSaslResponse(client.clientFinalMessage().toString());
            client.serverFinalMessage(expect(AUTH_SASL_FINAL));
        } catch (ScramException | RuntimeException | AssertionError cause) {
            // The library reports some malformed messages with unchecked exceptions or assertions.
            throw new IOException("SCRAM authentication failed: " + cause.getMessage(), cause);
        }
    }

    private String password() throws IOException {
        if (url.password().isEmpty()) {
            throw new IOException("the server requires a password, but the URL has none");
        }
        return url.password();
    }

    /** Receives the given step of the authentication, and returns its data. */
    private String expect(int step) throws IOException {
        Message message = receiveAuthentication();
        if (message.readInt() != step) {
            throw PostgresWire.invalidResponse();
        }
        return message.readText();
    }

    private Message receiveAuthentication() throws IOException {
        Message message = wire.receive();
        if (message.type() != 'R') {
            throw PostgresWire.invalidResponse();
        }
        return message;
    }

    private static IOException unsupported(String method) {
        return new IOException("the server requires " + method
                + " authentication, which checks do not support; use scram-sha-256, password or trust");
    }
}
