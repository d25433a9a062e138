package dev.praetor.server.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class StreamTokensTest {

    private static Permissions deleted() {
        throw TokenResolver.unknown("t");
    }

    /** A primary datacenter that responds when the test says so. Until then its previous response applies. */
    private static final class Primary implements TokenResolver {

        final List<PendingReply<Permissions>> requests = new ArrayList<>();
        Supplier<Permissions> cached = () -> Permissions.UNLIMITED;

        @Override
        public Permissions of(String token) {
            return cached.get();
        }

        @Override
        public Reply<Permissions> resolveAsync(String token) {
            requests.add(new PendingReply<>());
            return requests.getLast();
        }

        void respond(Supplier<Permissions> response) {
            cached = response;
            List<PendingReply<Permissions>> pending = List.copyOf(requests);
            requests.clear();
            for (PendingReply<Permissions> request : pending) {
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
    private final List<HeldPermissions> open = new ArrayList<>();
    private final List<String> ends = new ArrayList<>();

    private void subscribe() {
        tokens.hold(guard, "t", rejection -> ends.add(rejection == null ? "changed" : rejection.getMessage()))
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Success<HeldPermissions>(HeldPermissions held) -> open.add(held);
                        case Outcome.Failure<HeldPermissions>(Throwable cause) ->
                            ends.add("denied: " + cause.getMessage());
                    }
                });
    }

    private void openStreams(int count) {
        for (int stream = 0; stream < count; stream++) {
            subscribe();
        }
        primary.respond(() -> Permissions.UNLIMITED);
        assertThat(open).hasSize(count);
    }

    @Test
    void endsStreamsWhoseTokenWasDeletedInThePrimary() {
        openStreams(2);
        timers.advance(Duration.ofSeconds(1));
        primary.respond(() -> Permissions.UNLIMITED);
        assertThat(ends).isEmpty();
        timers.advance(Duration.ofSeconds(1));
        primary.respond(StreamTokensTest::deleted);
        assertThat(ends).containsExactly("ACL not found", "ACL not found");
    }

    @Test
    void restartsStreamsWhoseTokenWasNarrowed() {
        openStreams(1);
        timers.advance(Duration.ofSeconds(1));
        primary.respond(() -> new Permissions(Authorizer.nothing(), ""));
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
        primary.respond(() -> Permissions.UNLIMITED);
        open.forEach(HeldPermissions::close);
        timers.advance(Duration.ofSeconds(10));
        assertThat(primary.requests).isEmpty();
    }
}
