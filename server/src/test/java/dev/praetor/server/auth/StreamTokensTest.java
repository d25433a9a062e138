package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.TryAgainException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class StreamTokensTest {

    private static Rights deleted() {
        throw TokenRights.unknown("t");
    }

    /** A primary datacenter that responds when the test says so. Until then its previous response applies. */
    private static final class Primary implements TokenRights {

        final List<PendingReply<Rights>> requests = new ArrayList<>();
        Supplier<Rights> cached = () -> Rights.UNLIMITED;

        @Override
        public Rights of(String token) {
            return cached.get();
        }

        @Override
        public Reply<Rights> ask(String token) {
            requests.add(new PendingReply<>());
            return requests.getLast();
        }

        void respond(Supplier<Rights> response) {
            cached = response;
            List<PendingReply<Rights>> pending = List.copyOf(requests);
            requests.clear();
            for (PendingReply<Rights> request : pending) {
                try {
                    request.succeed(response.get());
                } catch (RpcException | TryAgainException failure) {
                    request.fail(failure);
                }
            }
        }
    }

    private final ManualTimers timers = new ManualTimers(new ManualClock(0));
    private final Primary primary = new Primary();
    private final GuardedCalls guard = new GuardedCalls(primary, () -> true);
    private final StreamTokens tokens = new StreamTokens(primary, timers, Runnable::run);
    private final List<HeldRights> open = new ArrayList<>();
    private final List<String> ends = new ArrayList<>();

    private void subscribe() {
        tokens.hold(guard, "t", refusal -> ends.add(refusal == null ? "changed" : refusal.getMessage()))
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Success<HeldRights>(HeldRights held) -> open.add(held);
                        case Outcome.Failure<HeldRights>(Throwable cause) -> ends.add("denied: " + cause.getMessage());
                    }
                });
    }

    private void openStreams(int count) {
        for (int stream = 0; stream < count; stream++) {
            subscribe();
        }
        primary.respond(() -> Rights.UNLIMITED);
        assertThat(open).hasSize(count);
    }

    @Test
    void endsStreamsWhoseTokenWasDeletedInThePrimary() {
        openStreams(2);
        timers.advance(Duration.ofSeconds(1));
        primary.respond(() -> Rights.UNLIMITED);
        assertThat(ends).isEmpty();
        timers.advance(Duration.ofSeconds(1));
        primary.respond(StreamTokensTest::deleted);
        assertThat(ends).containsExactly("ACL not found", "ACL not found");
    }

    @Test
    void restartsStreamsWhoseTokenWasNarrowed() {
        openStreams(1);
        timers.advance(Duration.ofSeconds(1));
        primary.respond(() -> new Rights(Authorizer.nothing(), "", false));
        assertThat(ends).containsExactly("changed");
    }

    @Test
    void restartsStreamsWhoseTokenLeftTheCache() {
        openStreams(1);
        timers.advance(Duration.ofSeconds(1));
        primary.respond(() -> {
            throw new TryAgainException("not cached");
        });
        assertThat(ends).containsExactly("changed");
    }

    @Test
    void doesNotOpenAStreamWithAnOutdatedToken() {
        subscribe();
        assertThat(open).isEmpty();
        primary.respond(StreamTokensTest::deleted);
        assertThat(open).isEmpty();
        assertThat(ends).containsExactly("denied: ACL not found");
    }

    @Test
    void resolvesEachTokenOnceAndOnlyWhileItIsInUse() {
        openStreams(100);
        timers.advance(Duration.ofSeconds(10));
        assertThat(primary.requests).hasSize(1);
        primary.respond(() -> Rights.UNLIMITED);
        open.forEach(HeldRights::close);
        timers.advance(Duration.ofSeconds(10));
        assertThat(primary.requests).isEmpty();
    }
}
