package dev.praetor.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.TestServer;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Watches a query that learns its interest only by running. */
class ResultInterestTest {

    private static final Bytes LINK = Bytes.of("link");

    private final TestServer server = new TestServer();
    private final Watches watches = server.node.watches();

    private final List<Bytes> values = new ArrayList<>();

    private record Target(Bytes key, Bytes value) {}

    /** Reads the key that the value of {@link #LINK} names. */
    private record FollowLink(AtomicReference<Runnable> afterNextRun) implements Query<Target> {

        @Override
        public Indexed<Target> run(StateSnapshot snapshot) {
            Indexed<DirEntry> link = new GetKey(LINK).run(snapshot);
            Indexed<DirEntry> target = new GetKey(link.value().value()).run(snapshot);
            afterNextRun.getAndSet(() -> {}).run();
            return snapshot.indexed(
                    Math.max(link.index(), target.index()),
                    new Target(target.value().key(), target.value().value()));
        }

        @Override
        public Interest interest() {
            return new Interest.Key(Scope.LOCAL, LINK);
        }

        @Override
        public Interest interestOf(Target result) {
            return new Interest.AnyOf(List.of(interest(), new Interest.Key(Scope.LOCAL, result.key())));
        }
    }

    @BeforeEach
    void follow() {
        server.put("a", "a1");
        server.put("b", "b1");
        server.put("link", "a");
        watches.follow(
                new FollowLink(new AtomicReference<>(() -> {})),
                new ViewRule.Everything<>(),
                new QuerySubscriber<Target>() {
                    @Override
                    public void changed(RpcResponse<Indexed<Target>> result) {
                        values.add(result.value().value().value());
                    }

                    @Override
                    public void replaced() {
                        throw new AssertionError("the state was replaced");
                    }

                    @Override
                    public void failed(Throwable cause) {
                        throw new AssertionError(cause);
                    }
                });
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void interestFollowsTheResult() {
        server.put("a", "a2");
        server.put("link", "b");
        long evaluations = watches.metrics().evaluations();
        server.put("a", "a3");
        assertThat(watches.metrics().evaluations()).isEqualTo(evaluations);
        server.put("b", "b2");
        server.put("link", "a");
        assertThat(values).map(Bytes::toString).containsExactly("a1", "a2", "b1", "b2", "a3");
    }

    @Test
    void writeBeforeTheNewInterestIsRegisteredIsNotMissed() {
        List<Long> indexes = new ArrayList<>();
        AtomicReference<Runnable> hook = new AtomicReference<>(() -> {});
        Read<Target, Target, Long> read = Read.row(new FollowLink(hook), (_, meta) -> meta.index());
        long before = server.get("link").meta().index();
        // The query runs once to see whether it must block, and again for the new subscription.
        hook.set(() -> hook.set(() -> server.put("a", "a2")));
        watches.read(read, TestServer.blocking(before)).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<RpcResponse<Long>>(RpcResponse<Long> response)) {
                indexes.add(response.value());
            }
        });
        assertThat(indexes).containsExactly(server.get("a").meta().index());
        assertThat(indexes.getFirst()).isGreaterThan(before);
    }
}
