package dev.praetor.server.auth.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.RemoteObserver;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.auth.AclLookup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tokens that callers make up cannot fill the ACL caches. */
class RemoteMemoryTest {

    @Test
    void rejectsALongTokenWithoutARequestToThePrimary() {
        ManualClock clock = new ManualClock();
        FakeAclServer primary = new FakeAclServer();
        RemoteTokenResolver remote = new RemoteTokenResolver(
                new RemoteSettings(false, "extend-cache", AclTtls.DEFAULT),
                new AclCalls(primary, "dc2", "dc1", Runnable::run),
                () -> AclLookup.EMPTY,
                RemoteObserver.NONE,
                clock);
        SecondaryTokenResolver resolver = new SecondaryTokenResolver(() -> false, TokenResolver.OFF, remote, clock);
        String token = "x".repeat(4097);
        String error = "ACL not found: the token has 4097 characters, the limit is 4096";
        List<String> errors = new ArrayList<>();

        for (Reply<Permissions> reply : List.of(remote.of(token), resolver.resolveAsync(token))) {
            reply.whenDone(outcome ->
                    errors.add(((Outcome.Failure<Permissions>) outcome).cause().getMessage()));
        }

        assertThat(errors).containsExactly(error, error);
        assertThatThrownBy(() -> resolver.of(token)).hasMessage(error);
        assertThat(primary.calls).isEmpty();
    }

    @Test
    void evictsTheLeastRecentlyUsedEntryWhenFull() {
        AclCache<String> cache = new AclCache<>(String::length, 10_000);
        cache.put("a", "x".repeat(4_000), 0);
        cache.put("a", "x".repeat(4_000), 0);
        cache.put("b", "x".repeat(4_000), 0);
        assertThat(cache.get("a")).isNotNull();

        cache.put("c".repeat(2_000), null, 0);

        assertThat(cache.get("a")).isNotNull();
        assertThat(cache.get("b")).isNull();
    }
}
