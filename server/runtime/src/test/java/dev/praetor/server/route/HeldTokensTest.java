package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.rpc.delivery.LeaderHold;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tokens on a restarted server whose Raft snapshot has only the token "old". */
final class HeldTokensTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final Set<String> stored = new HashSet<>(Set.of("old"));
    private boolean caughtUp;
    private boolean inCluster = true;
    private final LeaderHold hold =
            new LeaderHold(Duration.ofSeconds(7), timers, Runnable::run, new Random(1), true, () -> caughtUp);
    private final HeldTokens tokens = new HeldTokens(this::find, hold, () -> inCluster);

    private Permissions find(String token) {
        if (!stored.contains(token)) {
            throw TokenResolver.unknown(token);
        }
        return Permissions.UNLIMITED;
    }

    private AtomicReference<String> resolve(String token) {
        AtomicReference<String> result = new AtomicReference<>("waiting");
        tokens.of(token)
                .whenDone(outcome -> result.set(
                        outcome instanceof Outcome.Failure<?>(Throwable cause) ? cause.getMessage() : "valid"));
        return result;
    }

    @Test
    void aMissingTokenWaitsUntilTheServerHasCaughtUp() {
        assertThat(resolve("old")).hasValue("valid");
        AtomicReference<String> recent = resolve("recent");
        AtomicReference<String> wrong = resolve("wrong");
        hold.leadership(false, true);
        timers.advance(Duration.ofSeconds(3));
        assertThat(recent).hasValue("waiting");

        stored.add("recent");
        caughtUp = true;
        timers.advance(Duration.ofSeconds(1));

        assertThat(recent).hasValue("valid");
        assertThat(wrong.get()).endsWith("ACL not found");
        assertThat(resolve("wrong").get()).endsWith("ACL not found");
    }

    @Test
    void withoutALeaderAMissingTokenGetsARetryableError() {
        AtomicReference<String> recent = resolve("recent");
        timers.advance(Duration.ofSeconds(7));
        assertThat(recent).hasValue("No cluster leader");
    }

    @Test
    void aServerWithoutAClusterDoesNotWait() {
        inCluster = false;
        assertThat(resolve("wrong").get()).endsWith("ACL not found");
    }
}
