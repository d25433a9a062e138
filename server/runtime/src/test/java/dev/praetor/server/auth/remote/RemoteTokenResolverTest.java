package dev.praetor.server.auth.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.RemoteObserver;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.server.auth.AclLookup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

    private static final String CONNECTION_ERROR =
            "rpc error getting client: failed to get conn: dial tcp: connection refused";

    private final ManualClock clock = new ManualClock();
    private final FakeAclServer server = new FakeAclServer();
    private final List<String> seen = new ArrayList<>();
    private RemoteTokenResolver resolver = resolver("extend-cache");

    private RemoteTokenResolver resolver(String downPolicy) {
        return new RemoteTokenResolver(
                new RemoteSettings(false, downPolicy, AclTtls.DEFAULT),
                new AclCalls(server, "dc1", "dc1", Runnable::run),
                () -> AclLookup.EMPTY,
                new RecordingObserver(seen),
                clock);
    }

    private record RecordingObserver(List<String> seen) implements RemoteObserver {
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
    private String resolve(String secret) {
        return describe(resolver.of(secret)).getFirst();
    }

    private static List<String> describe(Reply<Permissions> reply) {
        List<String> strings = new ArrayList<>();
        reply.whenDone(outcome -> strings.add(
                switch (outcome) {
                    case Outcome.Success<Permissions>(Permissions permissions) -> describe(permissions);
                    case Outcome.Failure<Permissions>(Throwable cause) -> String.valueOf(cause.getMessage());
                }));
        return strings;
    }

    private static String describe(Permissions permissions) {
        return permissions.accessorId()
                + (permissions.allows(Resource.SERVICE, Access.WRITE, "web") ? " web" : "")
                + (permissions.allows(Resource.NODE, Access.READ, "n") ? " n" : "")
                + (permissions.allows(Resource.ACL, Access.READ, "") ? " acl" : "");
    }

    @Test
    void resolvesTokenAndRolePolicies() {
        assertThat(resolve("s")).isEqualTo("accessor of s web");
        assertThat(resolve("t")).isEqualTo("accessor of t n");
        assertThat(server.calls)
                .containsExactly("TokenRead", "PolicyResolve", "TokenRead", "RoleResolve", "PolicyResolve");
    }

    @ParameterizedTest
    @ValueSource(strings = {"allow", "deny", "extend-cache", "async-cache"})
    void anUnverifiedTokenGoesToTheLeaderAndNeverGetsTheDownPolicy(String policy) {
        FakeAclServer lagging = new FakeAclServer();
        lagging.failure = ErrorMessages.TOKEN_UNVERIFIED;
        Router byConsistency = new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                boolean stale = Objects.requireNonNull(method.routing().options())
                        .apply(request)
                        .allowStale();
                return (stale ? lagging : server).call(method, request, caller);
            }
        };
        resolver = new RemoteTokenResolver(
                new RemoteSettings(false, policy, AclTtls.DEFAULT),
                new AclCalls(byConsistency, "dc1", "dc1", Runnable::run),
                () -> AclLookup.EMPTY,
                RemoteObserver.NONE,
                clock);

        assertThat(resolve("t")).isEqualTo("accessor of t n");
        assertThat(resolve("revoked")).isEqualTo("ACL not found");
        assertThat(resolve("s")).isEqualTo("accessor of s web");

        server.failure = "No cluster leader";
        assertThat(resolve("revoked")).isEqualTo(ErrorMessages.TOKEN_UNVERIFIED);
        clock.advance(Duration.ofSeconds(31));
        if (policy.equals("async-cache")) {
            assertThat(resolve("s")).as("starts the refresh").isEqualTo("accessor of s web");
        }
        assertThat(resolve("s")).isEqualTo(ErrorMessages.TOKEN_UNVERIFIED);
        lagging.failure = CONNECTION_ERROR;
        assertThat(resolve("s")).as("no longer cached").startsWith("primary-dc-down");
    }

    @ParameterizedTest
    @ValueSource(strings = {"allow", "deny", "extend-cache", "async-cache"})
    void aLocalTokenOfAnotherDatacenterGetsNoMoreThanTheDefaultPolicy(String policy) {
        server.tokens.put(
                "l",
                server.token("l").policies(FakeAclServer.links("p")).local(true).build());
        resolver = new RemoteTokenResolver(
                new RemoteSettings(false, policy, AclTtls.DEFAULT),
                new AclCalls(server, "dc2", "dc1", Runnable::run),
                () -> AclLookup.EMPTY,
                RemoteObserver.NONE,
                clock);
        assertThat(resolve("l")).isEqualTo("primary-dc-down");
    }

    @Test
    void rateLimitIsNotAnOutage() {
        resolve("s");
        clock.advance(Duration.ofSeconds(31));
        server.failure = "rate limit exceeded, try again later or against a different server";
        assertThat(resolve("s")).isEqualTo("accessor of s web");
        assertThat(resolve("t")).isEqualTo(server.failure);
        resolver = resolver("allow");
        assertThat(resolve("invalid")).isEqualTo(server.failure);
    }

    @Test
    void cachesResponsesForTheConfiguredTtls() {
        resolve("t");
        server.calls.clear();
        resolve("t");
        assertThat(server.calls).as("roles are not cached").containsExactly("RoleResolve");
        server.calls.clear();
        clock.advance(Duration.ofSeconds(31));
        server.policy("q", "");
        assertThat(resolve("t")).isEqualTo("accessor of t");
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
        assertThat(resolve("")).isEqualTo(" web");
        assertThat(resolve("anonymous")).isEqualTo(" web");
    }

    @Test
    void rejectsUnknownExpiredAndDeletedTokens() {
        assertThat(resolve("none")).isEqualTo("ACL not found");
        assertThat(resolve("deny")).isEqualTo("Cannot resolve root ACL");
        server.tokens.put(
                "old",
                server.token("old")
                        .expirationTime(Instant.ofEpochMilli(clock.wallMillis()).plusSeconds(5))
                        .build());
        assertThat(resolve("old")).isEqualTo("accessor of old");
        clock.advance(Duration.ofSeconds(5));
        assertThat(resolve("old")).isEqualTo("ACL not found");
        resolve("s");
        server.tokens.remove("s");
        assertThat(resolve("s")).as("still cached").isEqualTo("accessor of s web");
        clock.advance(Duration.ofSeconds(31));
        assertThat(resolve("s")).isEqualTo("ACL not found");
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
        resolve("s");
        server.failure = CONNECTION_ERROR;
        assertThat(resolve("s")).as("within the TTL").isEqualTo("accessor of s web");
        clock.advance(Duration.ofSeconds(31));
        assertThat(resolve("s")).isEqualTo(known);
        clock.advance(Duration.ofDays(1));
        assertThat(resolve("s")).isEqualTo(known);
        assertThat(resolve("t")).isEqualTo(unknown);
        assertThat(resolve("")).isEqualTo(unknown);
        server.failure = null;
        clock.advance(Duration.ofSeconds(31));
        assertThat(resolve("t")).isEqualTo("accessor of t n");
    }

    @Test
    void asyncCacheRefreshesInTheBackground() {
        resolver = resolver("async-cache");
        resolve("s");
        server.policy("p", "");
        clock.advance(Duration.ofSeconds(31));
        server.holding = true;
        assertThat(resolve("s")).isEqualTo("accessor of s web");
        assertThat(resolve("s")).isEqualTo("accessor of s web");
        assertThat(server.held)
                .as("one request for the token and one for its policies")
                .hasSize(2);
        server.held.forEach(Runnable::run);
        assertThat(resolve("s")).isEqualTo("accessor of s");
    }

    @Test
    void coalescesConcurrentLookups() {
        server.holding = true;
        List<List<String>> responses = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            responses.add(describe(resolver.of("s")));
        }
        Reply<Permissions> cancelled = resolver.of("s");
        cancelled.whenDone(outcome -> {
            throw new AssertionError("it left");
        });
        cancelled.cancel();
        assertThat(server.calls).containsExactly("TokenRead");
        server.holding = false;
        server.held.forEach(Runnable::run);
        assertThat(responses).allSatisfy(response -> assertThat(response).containsExactly("accessor of s web"));
        assertThat(server.calls).containsExactly("TokenRead", "PolicyResolve");
    }

    /** The cached token is still fresh when its cached policies expire. */
    @Test
    void refetchesATokenWhoseLinksChanged() {
        resolve("s");
        server.tokens.put(
                "s", server.token("s").policies(FakeAclServer.links("q")).build());
        clock.advance(Duration.ofSeconds(30));
        server.calls.clear();
        assertThat(resolve("s")).isEqualTo("accessor of s n");
        assertThat(server.calls).containsExactly("PolicyResolve", "TokenRead", "PolicyResolve");
    }

    @Test
    void temporarilyAllowsAllWhenServersHaveAclsDisabled() {
        server.failure = "rpc error making call: ACL support disabled";
        assertThat(resolve("s")).isEqualTo("primary-dc-down");
        assertThat(resolve("s")).isEqualTo(" web n acl");
        clock.advance(Duration.ofSeconds(30));
        server.failure = null;
        assertThat(resolve("s")).isEqualTo("accessor of s web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Permission denied", "rpc error making call: Permission denied: of another datacenter"})
    void limitsRetriesWhenPoliciesAreDenied(String rejection) {
        resolve("s");
        clock.advance(Duration.ofSeconds(30));
        server.failure = rejection;
        assertThat(resolve("s")).isEqualTo("Permission denied");
        assertThat(server.calls).hasSizeLessThan(12);
    }
}
