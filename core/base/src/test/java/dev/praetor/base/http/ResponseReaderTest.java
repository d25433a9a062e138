package dev.praetor.base.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.http.BadResponseException.Problem;
import dev.praetor.build.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class ResponseReaderTest {

    private static final long SEED = Seed.VALUE;
    private static final ResponseLimits LIMITS = new ResponseLimits(64, 300, 160);
    private static final int MAX_BODY = 16;
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private ResponseHead read(InputStream in, long maxBody) throws IOException {
        body.reset();
        ResponseReader reader = new ResponseReader(in, LIMITS);
        ResponseHead head = reader.readHead();
        reader.readBody(head, body, maxBody);
        return head;
    }

    @Test
    void readsTheFinalHead() throws IOException {
        ResponseHead head = read(
                stream("HTTP/1.1 103 Early Hints\n"
                        + "Link: x\n\n"
                        + "HTTP/1.0  304 Not Modified\n"
                        + "A: 1 \n"
                        + "\tfolded\n"
                        + "a: 2\n\n"
                        + "rest"),
                MAX_BODY);

        assertThat(head)
                .isEqualTo(new ResponseHead(304, "304 Not Modified", Map.of("a", "1"), List.of(Map.entry("a", "2"))));
        assertThat(head.reason()).isEqualTo("Not Modified");
        assertThat(body.size()).isZero();
    }

    @Test
    void skipsTheHeadersThatItCannotKeep() throws IOException {
        String response = OK + "Long: " + "x".repeat(1 << 20) + "\r\n" + "Set-Cookie: a=b\r\n".repeat(10_000)
                + "Location: /next\r\nContent-Length: 2\r\n\r\nup and more";
        OpenResponse open = OpenResponse.read(stream(response), ResponseLimits.DEFAULT);
        assertThat(open.head().headers())
                .isEqualTo(Map.of("set-cookie", "a=b", "location", "/next", "content-length", "2"));
        assertThat(open.head().repeated()).hasSizeBetween(200, 500);
        assertThat(open.body(MAX_BODY)).asString().isEqualTo("up");
    }

    @Test
    void readsAnyFramingWithoutConsumingTheNextResponse() throws IOException {
        for (int round = 0; round < 300; round++) {
            byte[] bytes = new byte[random.nextInt(1 << random.nextInt(16))];
            random.nextBytes(bytes);
            String content = new String(bytes, StandardCharsets.ISO_8859_1);
            String next = round % 3 == 0 ? "" : "next";
            InputStream in = stream(
                    switch (round % 3) {
                        case 0 -> OK + "\r\n" + content;
                        case 1 -> OK + "Content-Length: " + bytes.length + "\r\n\r\n" + content + next;
                        default -> CHUNKED + chunks(content) + next;
                    });

            read(in, bytes.length);

            assertThat(body.toByteArray()).as("seed %s, round %s", SEED, round).isEqualTo(bytes);
            assertThat(in).hasContent(next);
        }
    }

    private String chunks(String content) {
        StringBuilder chunks = new StringBuilder();
        int start = 0;
        while (start < content.length()) {
            int end = random.nextInt(start, content.length()) + 1;
            chunks.append(Integer.toHexString(end - start)).append(random.nextBoolean() ? ";a=b\r\n" : "\r\n");
            chunks.append(content, start, end).append("\r\n");
            start = end;
        }
        return chunks + (random.nextBoolean() ? "0\r\n\r\n" : "0\r\nTrailer: x\r\n\r\n");
    }

    static Stream<Arguments> badResponses() {
        return Stream.of(
                Arguments.of("SSH-2.0-x\r\n", Problem.STATUS_LINE, "SSH-2.0-x"),
                Arguments.of("HTTP/1.1 +20 OK\r\n", Problem.STATUS_LINE, "HTTP/1.1 +20 OK"),
                Arguments.of("HTTP/1.1 2000\r\n", Problem.STATUS_LINE, "HTTP/1.1 2000"),
                Arguments.of(OK + "junk\r\n", Problem.HEADER_LINE, "junk"),
                Arguments.of(OK + "Content-Length: -1\r\n\r\n", Problem.LENGTH, "-1"),
                Arguments.of(CHUNKED + "8000000000000000\r\n", Problem.LENGTH, "8000000000000000"),
                Arguments.of("HTTP/1.1 200 " + "x".repeat(52), Problem.LINE_TOO_LONG, "64"),
                Arguments.of(OK + "x".repeat(65) + "\r\n", Problem.LINE_TOO_LONG, "64"),
                Arguments.of(OK + "Location: " + "x".repeat(55) + "\r\n", Problem.LINE_TOO_LONG, "64"),
                Arguments.of(OK + "X: " + "y".repeat(160), Problem.HEAD_TOO_LARGE, "160"),
                Arguments.of(CHUNKED + "0\r\n" + "X: y\r\n".repeat(25), Problem.HEAD_TOO_LARGE, "160"),
                Arguments.of("HTTP/1.1 100 Continue\r\n\r\n".repeat(7), Problem.HEAD_TOO_LARGE, "160"),
                Arguments.of(OK + "Content-Length: 17\r\n\r\n", Problem.BODY_TOO_LARGE, "16"),
                Arguments.of(CHUNKED + "9\r\n123456789\r\n8\r\n", Problem.BODY_TOO_LARGE, "16"),
                Arguments.of(OK + "\r\n" + "x".repeat(17), Problem.BODY_TOO_LARGE, "16"));
    }

    @ParameterizedTest
    @MethodSource("badResponses")
    void reportsTheProblemAndItsValue(String response, Problem problem, String value) {
        assertThatThrownBy(() -> read(stream(response), MAX_BODY))
                .isInstanceOfSatisfying(BadResponseException.class, thrown -> {
                    assertThat(thrown.problem()).isEqualTo(problem);
                    assertThat(thrown.value()).isEqualTo(value);
                });
    }

    @Test
    void detectsEveryTruncation() {
        for (String response : new String[] {OK + "Content-Length: 2\r\n\r\nab", CHUNKED + "2\r\nab\r\n0\r\n"}) {
            for (int length = 0; length < response.length(); length++) {
                InputStream in = stream(response.substring(0, length));
                assertThatThrownBy(() -> read(in, MAX_BODY))
                        .isInstanceOf(EOFException.class)
                        .hasMessage(length == 0 ? "EOF" : "unexpected EOF");
            }
        }
    }

    @Test
    void randomInputIsReadOrRejectedWithinTheLimits() throws IOException {
        String[] pieces = {
            "HTTP/1.1 ",
            "200 OK",
            "100",
            "\r\n",
            "\r\n",
            "\n",
            "Content-Length: ",
            "Transfer-Encoding: chunked",
            "5",
            "0",
            "-1",
            "99999999999999999999",
            "ffffffffffffffff",
            ":",
            ";",
            " ",
            "\0",
            "\377",
            "hello",
            "X: y\r\n"
        };
        String[] starts = {"", OK, CHUNKED};
        Set<Problem> problems = EnumSet.noneOf(Problem.class);
        int truncated = 0;
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder(starts[round % starts.length]);
            for (int count = random.nextInt(24); count > 0; count--) {
                text.append(pieces[random.nextInt(pieces.length)]);
            }
            try {
                assertThat(read(stream(text.toString()), MAX_BODY).code()).isBetween(101, 999);
            } catch (BadResponseException rejected) {
                problems.add(rejected.problem());
            } catch (EOFException expected) {
                truncated++;
            } catch (RuntimeException bug) {
                throw new AssertionError("seed " + SEED + ", round " + round, bug);
            }
            assertThat(body.size()).isLessThanOrEqualTo(MAX_BODY);
        }
        assertThat(truncated).isPositive();
        assertThat(problems).contains(Problem.STATUS_LINE, Problem.HEADER_LINE, Problem.LENGTH, Problem.BODY_TOO_LARGE);
    }
}
