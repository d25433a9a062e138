package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.http.handler.txn.TransactionEndpoint;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Random;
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

    @Test
    void onlyCatalogTransactionsCountWithTheirDecodedSize() throws IOException {
        Router servers = new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                return Reply.failed(new RpcException("reached the servers"));
            }
        };
        LiveSettings settings = new LiveSettings(HttpSettings.defaults());
        ManualTimers timers = new ManualTimers(new ManualClock());
        AgentCache cache = new AgentCache(servers, Clock.SYSTEM, timers, new Random(1), 1);
        Routes routes = new Routes();
        TransactionEndpoint.register(routes, new Api(servers, cache, settings, "dc1", "n", () -> ""));
        BodyMemory memory = new BodyMemory(LIMIT);
        try (HttpServer server =
                new HttpServer(routes, settings, RequestObserver.NONE, RequestAuditor.NONE, Clock.SYSTEM, 1, memory)) {
            InetSocketAddress address = server.bind(new InetSocketAddress("127.0.0.1", 0));

            String key = "{\"KV\":{\"Verb\":\"set\",\"Key\":\"k\",\"Value\":\"" + "A".repeat(4_000) + "\"}}";
            assertThat(sendTransaction(address, key, 128)).contains("reached the servers");
            assertThat(sendTransaction(address, key, 129)).contains("too many operations");
            assertThat(sendTransaction(address, "?batch", key, 129))
                    .contains("too many operations", "only the key verbs");
            for (String verb : new String[] {"cas", "delete-cas", "check-index"}) {
                String conditional = "{\"KV\":{\"Verb\":\"" + verb + "\",\"Key\":\"k\"}}";
                assertThat(sendTransaction(address, conditional, 129)).contains("too many operations");
                assertThat(sendTransaction(address, "?batch", conditional, 129)).contains("reached the servers");
            }

            String tags = "\"t\",".repeat(200) + "\"t\"";
            String service = "{\"Service\":{\"Verb\":\"set\",\"Service\":{\"Tags\":[" + tags + "]}}}";
            assertThat(sendTransaction(address, service, 10)).contains("reached the servers");
            // The body is a tenth of the limit, but its decoded form exceeds it.
            String response = sendTransaction(address, service, 128);
            assertThat(response).startsWith("HTTP/1.1 503").contains(LIMIT + " bytes");
        }
    }

    private static String sendTransaction(InetSocketAddress address, String operation, int operations) {
        return sendTransaction(address, "", operation, operations);
    }

    private static String sendTransaction(InetSocketAddress address, String query, String operation, int operations) {
        String body = "[" + (operation + ",").repeat(operations - 1) + operation + "]";
        String head =
                "PUT /v1/txn" + query + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + body.length();
        try (RawClient client = new RawClient(address)) {
            return client.send(head + "\r\n\r\n" + body).readAll();
        }
    }
}
