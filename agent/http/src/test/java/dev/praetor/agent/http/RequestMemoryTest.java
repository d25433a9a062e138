package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.memory.MemoryLimitException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Request lines, headers and parameters count against the memory limit for requests. */
class RequestMemoryTest {

    private static final int LIMIT = 1 << 20;

    @Test
    void rejectsTooManyQueryParameters() {
        try (TestServer server = new TestServer()) {
            assertThat(server.call("GET", "/v1/exact?" + "a&".repeat(10_000) + "&&"))
                    .startsWith("HTTP/1.1 200");
            assertThat(server.call("GET", "/v1/exact?" + "a&".repeat(10_001)))
                    .startsWith("HTTP/1.1 400")
                    .endsWith("Too many query parameters: the limit is 10000");
        }
    }

    @Test
    void aBlockedRequestHoldsItsHeadMemoryUntilTheResponse() {
        String query = "?tag=" + "x".repeat(120_000);
        try (TestServer server = new TestServer(HttpSettings.defaults(), 1, new BodyMemory(LIMIT));
                RawClient first = server.connect()) {
            first.send("GET /v1/wait" + query + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
            await().atMost(Duration.ofMinutes(1)).until(() -> !server.parked.isEmpty());

            assertThat(server.call("GET", "/v1/exact" + query))
                    .startsWith("HTTP/1.1 503")
                    .contains(LIMIT + " bytes");
            assertThat(server.call("GET", "/v1/exact")).startsWith("HTTP/1.1 200");

            server.parked.remove().succeed(Responses.TRUE);
            assertThat(first.readAll()).startsWith("HTTP/1.1 200");
            assertThat(server.call("GET", "/v1/exact" + query)).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void decodedBodiesShareTheLimit() {
        BodyMemory memory = new BodyMemory(LIMIT);
        InetSocketAddress client = InetSocketAddress.createUnresolved("@", 0);
        BodyMemory.Reservation first = memory.reservation(client);
        BodyMemory.Reservation second = memory.reservation(client);
        first.accept(LIMIT);
        assertThatThrownBy(() -> second.accept(1)).isInstanceOf(MemoryLimitException.class);

        first.release();
        // A worker may still be decoding when the client disconnects.
        first.accept(LIMIT);
        second.accept(LIMIT);
        assertThat(memory.share(client).hold(LIMIT)).isFalse();
    }
}
