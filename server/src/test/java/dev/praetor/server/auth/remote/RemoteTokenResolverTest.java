package dev.praetor.server.auth.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.Permissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Token resolution on a client agent, with and without servers (semantics.md 11.7). Each outcome was observed on Consul
 * 1.21.4.
 */
class RemoteTokenResolverTest {

    private static final String GONE = "rpc error getting client: failed to get conn: dial tcp: connection refused";

    private final ManualClock clock = new ManualClock();
    private final FakeAclServer server = new FakeAclServer();
    private final List<String> seen = new ArrayList<>();
    private RemoteTokenResolver resolver = resolver("extend-cache");

    private RemoteTokenResolver resolver(String downPolicy) {
        return new RemoteTokenResolver(
                new RemoteSettings(false, downPolicy, AclTtls.DEFAULT),
                new AclCalls(server, "dc1", "dc1", Runnable::run),
                () -> AclLookup.NOTHING,
                new Seen(seen),
                clock);
    }

    private record Seen(List<String> seen) implements RemoteObserver {
        @Override
        public void resolved(long startNanos) {}

        @Override
        public void cacheHit() {
            seen.add("hit");
        }

        @Override
        public void cacheMiss() {
            seen.add("miss");
        }
    }

    @BeforeEach
    void prepare() {
        server.policy("p", "service \"web\" { policy = \"write\" }");
        server.policy("q", "node \"n\" { policy = \"read\" }");
        server.role("r", "q");
        server.tokens.put(
                "s", server.token("s").policies(FakeAclServer.links("p")).build());
        server.tokens.put("t", server.token("t").roles(FakeAclServer.links("r")).build());
    }

    /** Describes the token's permissions, or returns the error. */
    private String call(String secret) {
        return text(resolver.of(secret)).getFirst();
    }

    private static List<String> text(Reply<Permissions> reply) {
        List<String> strings = new ArrayList<>();
        reply.whenDone(outcome -> strings.add(
                switch (outcome) {
                    case Outcome.Success<Permissions>(Permissions own) -> text(own);
                    case Outcome.Failure<Permissions>(Throwable cause) -> String.valueOf(cause.getMessage());
                }));
        return strings;
    }

    private static String text(Permissions own) {
        return own.accessorId()
                + (own.allows(Resource.SERVICE, Access.WRITE, "web") ? " web" : "")
                + (own.allows(Resource.NODE, Access.READ, "n") ? " n" : "")
                + (own.allows(Resource.ACL, Access.READ, "") ? " acl" : "");
    }

    @Test
    void resolvesTokenAndRolePolicies() {
        assertThat(call("s")).isEqualTo("accessor of s web");
        assertThat(call("t")).isEqualTo("accessor of t n");
        assertThat(server.calls)
                .containsExactly("TokenRead", "PolicyResolve", "TokenRead", "RoleResolve", "PolicyResolve");
    }

    @Test
    void cachesResponsesForTheConfiguredTtls() {
        call("t");
        server.calls.clear();
        call("t");
        assertThat(server.calls).as("roles are not cached").containsExactly("RoleResolve");
        server.calls.clear();
        clock.advance(Duration.ofSeconds(31));
        server.policy("q", "");
        assertThat(call("t")).isEqualTo("accessor of t");
        assertThat(server.calls).containsExactly("TokenRead", "RoleResolve", "PolicyResolve");
        assertThat(seen).containsExactly("miss", "hit", "miss");
    }

    @Test
    void emptyTokenIsAnonymous() {
        server.tokens.put(
                "anonymous",
                server.token("anonymous")
                        .accessorId("00000000-0000-0000-0000-000000000002")
                        .policies(FakeAclServer.links("p"))
                        .build());
        assertThat(call("")).isEqualTo(" web");
        assertThat(call("anonymous")).isEqualTo(" web");
    }

    @Test
    void rejectsUnknownExpiredAndDeletedTokens() {
        assertThat(call("none")).isEqualTo("ACL not found");
        assertThat(call("deny")).isEqualTo("Cannot resolve root ACL");
        server.tokens.put(
                "old",
                server.token("old")
                        .expirationTime(Instant.ofEpochMilli(clock.wallMillis()).plusSeconds(5))
                        .build());
        assertThat(call("old")).isEqualTo("accessor of old");
        clock.advance(Duration.ofSeconds(5));
        assertThat(call("old")).isEqualTo("ACL not found");
        call("s");
        server.tokens.remove("s");
        assertThat(call("s")).as("still cached").isEqualTo("accessor of s web");
        clock.advance(Duration.ofSeconds(31));
        assertThat(call("s")).isEqualTo("ACL not found");
    }

    @ParameterizedTest
    @CsvSource({
        "extend-cache,accessor of s web,primary-dc-down",
        "async-cache,accessor of s web,primary-dc-down",
        "allow,primary-dc-down web n,primary-dc-down web n",
        "deny,primary-dc-down,primary-dc-down"
    })
    void appliesTheDownPolicyWhenNoServerResponds(String policy, String known, String unknown) {
        resolver = resolver(policy);
        call("s");
        server.failure = GONE;
        assertThat(call("s")).as("within the TTL").isEqualTo("accessor of s web");
        clock.advance(Duration.ofSeconds(31));
        assertThat(call("s")).isEqualTo(known);
        clock.advance(Duration.ofDays(1));
        assertThat(call("s")).isEqualTo(known);
        assertThat(call("t")).isEqualTo(unknown);
        assertThat(call("")).isEqualTo(unknown);
        server.failure = null;
        clock.advance(Duration.ofSeconds(31));
        assertThat(call("t")).isEqualTo("accessor of t n");
    }

    @Test
    void asyncCacheRefreshesInTheBackground() {
        resolver = resolver("async-cache");
        call("s");
        server.policy("p", "");
        clock.advance(Duration.ofSeconds(31));
        server.holding = true;
        assertThat(call("s")).isEqualTo("accessor of s web");
        assertThat(call("s")).isEqualTo("accessor of s web");
        assertThat(server.held)
                .as("one request for the token and one for its policies")
                .hasSize(2);
        server.held.forEach(Runnable::run);
        assertThat(call("s")).isEqualTo("accessor of s");
    }

    @Test
    void coalescesConcurrentLookups() {
        server.holding = true;
        List<List<String>> responses = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            responses.add(text(resolver.of("s")));
        }
        Reply<Permissions> leaving = resolver.of("s");
        leaving.whenDone(outcome -> {
            throw new AssertionError("it left");
        });
        leaving.cancel();
        assertThat(server.calls).containsExactly("TokenRead");
        server.holding = false;
        server.held.forEach(Runnable::run);
        assertThat(responses).allSatisfy(response -> assertThat(response).containsExactly("accessor of s web"));
        assertThat(server.calls).containsExactly("TokenRead", "PolicyResolve");
    }

    /** The cached token is still fresh when its cached policies expire. */
    @Test
    void refetchesATokenWhoseLinksChanged() {
        call("s");
        server.tokens.put(
                "s", server.token("s").policies(FakeAclServer.links("q")).build());
        clock.advance(Duration.ofSeconds(30));
        server.calls.clear();
        assertThat(call("s")).isEqualTo("accessor of s n");
        assertThat(server.calls).containsExactly("PolicyResolve", "TokenRead", "PolicyResolve");
    }

    @Test
    void temporarilyAllowsAllWhenServersHaveAclsDisabled() {
        server.failure = "rpc error making call: ACL support disabled";
        assertThat(call("s")).isEqualTo("primary-dc-down");
        assertThat(call("s")).isEqualTo(" web n acl");
        clock.advance(Duration.ofSeconds(30));
        server.failure = null;
        assertThat(call("s")).isEqualTo("accessor of s web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Permission denied", "rpc error making call: Permission denied: of another datacenter"})
    void limitsRetriesWhenPoliciesAreDenied(String rejection) {
        call("s");
        clock.advance(Duration.ofSeconds(30));
        server.failure = rejection;
        assertThat(call("s")).isEqualTo("Permission denied");
        assertThat(server.calls).hasSizeLessThan(12);
    }
}
