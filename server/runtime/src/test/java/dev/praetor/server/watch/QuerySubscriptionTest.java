package dev.praetor.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.TestServer;
import dev.praetor.state.Indexed;
import dev.praetor.state.kv.ListEntries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QuerySubscriptionTest {

    private static final Bytes ALL = Bytes.of("a/");

    private final TestServer server = new TestServer();
    private final List<RpcResponse<Indexed<List<DirEntry>>>> received = new ArrayList<>();
    private final List<String> ends = new ArrayList<>();

    @AfterEach
    void close() {
        server.close();
    }

    private QuerySubscription<List<DirEntry>> follow() {
        return server.node
                .watches()
                .follow(new ListEntries(ALL, ALL), new ViewRule.Everything<>(), new QuerySubscriber<List<DirEntry>>() {
                    @Override
                    public void changed(RpcResponse<Indexed<List<DirEntry>>> result) {
                        received.add(result);
                    }

                    @Override
                    public void replaced() {
                        ends.add("replaced");
                    }

                    @Override
                    public void failed(Throwable cause) {
                        ends.add(cause.toString());
                    }
                });
    }

    private List<Integer> sizes() {
        return received.stream().map(result -> result.value().value().size()).toList();
    }

    @Test
    void deliversInitialResultAndEachChange() {
        follow();
        assertThat(sizes()).containsExactly(0);
        assertThat(received.getFirst().value().index()).isEqualTo(1);
        server.put("a/1", "x");
        server.put("b/1", "x");
        server.put("a/2", "x");
        assertThat(sizes()).containsExactly(0, 1, 2);
        assertThat(received.getLast().value().index()).isEqualTo(server.listIndex("a/"));
    }

    @Test
    void deliversNothingOnTimeout() {
        follow();
        server.advance(Duration.ofHours(1));
        assertThat(received).hasSize(1);
        server.put("a/1", "x");
        assertThat(sizes()).containsExactly(0, 1);
    }

    @Test
    void deliversNothingAfterClose() {
        QuerySubscription<List<DirEntry>> subscription = follow();
        subscription.close();
        server.put("a/1", "x");
        assertThat(received).hasSize(1);
        assertThat(server.node.watches().metrics().waiters()).isZero();
    }

    @Test
    void endsWhenTheWholeStateIsReplaced() {
        server.put("a/1", "x");
        follow();
        server.node.watches().replaced(server.node.consensus().snapshot());
        assertThat(ends).containsExactly("replaced");
        server.put("a/2", "x");
        assertThat(received).hasSize(1);
    }

    /** A result is encoded once and shared by all of its subscribers. */
    @Test
    void equalResultsShareTheirBytes() {
        follow();
        follow();
        byte[] bytes = received.get(0).encodings().get("form", () -> new byte[1]);
        assertThat(received.get(1).encodings().get("form", () -> new byte[1])).isSameAs(bytes);
    }
}
