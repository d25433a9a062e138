package dev.praetor.server.auth.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.RemoteObserver;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.server.auth.AclLookup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Token resolution in a secondary datacenter (semantics.md 11.13). */
class SecondaryTokenResolverTest {

    private final ManualClock clock = new ManualClock();
    private final FakeAclServer primary = new FakeAclServer();
    private final Map<String, ACLPolicy> replicatedPolicies = new HashMap<>();
    private final AclLookup replicas = new AclLookup() {
        @Override
        public @Nullable ACLPolicy policy(String id) {
            return replicatedPolicies.get(id);
        }

        @Override
        public @Nullable ACLRole role(String id) {
            return null;
        }
    };
    private boolean replicatesTokens;
    private final SecondaryTokenResolver resolver = new SecondaryTokenResolver(
            () -> replicatesTokens,
            token -> new Permissions(Authorizer.nothing(), "copied"),
            new RemoteTokenResolver(
                    new RemoteSettings(false, "extend-cache", AclTtls.DEFAULT),
                    new AclCalls(primary, "dc2", "dc1", Runnable::run),
                    () -> replicas,
                    RemoteObserver.NONE,
                    clock),
            clock);

    @BeforeEach
    void prepare() {
        primary.policy("p", "service \"web\" { policy = \"write\" }");
        primary.tokens.put(
                "s", primary.token("s").policies(FakeAclServer.links("p")).build());
    }

    private String resolve(String secret) {
        Reply<Permissions> reply = resolver.resolveAsync(secret);
        assertThat(reply).isNotNull();
        List<String> strings = new ArrayList<>();
        reply.whenDone(outcome -> strings.add(
                switch (outcome) {
                    case Outcome.Success<Permissions>(Permissions permissions) -> describe(permissions);
                    case Outcome.Failure<Permissions>(Throwable cause) -> String.valueOf(cause.getMessage());
                }));
        return strings.getFirst();
    }

    private static String describe(Permissions permissions) {
        return permissions.accessorId() + (permissions.allows(Resource.SERVICE, Access.WRITE, "web") ? " web" : "");
    }

    private void replicatePolicy(String rules) {
        replicatedPolicies.put("p", new ACLPolicyBuilder().id("p").rules(rules).build());
    }

    @Test
    void fetchesPoliciesFromThePrimaryUntilTheyAreReplicated() {
        assertThat(resolve("s")).isEqualTo("accessor of s web");
        assertThat(primary.calls).containsExactly("TokenRead", "PolicyResolve");
        primary.calls.clear();
        replicatePolicy("");
        assertThat(resolve("s")).as("a replicated policy applies immediately").isEqualTo("accessor of s");
        clock.advance(Duration.ofSeconds(31));
        resolve("s");
        assertThat(primary.calls).containsExactly("TokenRead");
    }

    @Test
    void cachedTokenSurvivesAnOutageAndADeletedPolicy() {
        replicatePolicy("service \"web\" { policy = \"write\" }");
        resolve("s");
        primary.failure = "No path to datacenter";
        clock.advance(Duration.ofDays(1));
        assertThat(resolve("s")).isEqualTo("accessor of s web");
        replicatedPolicies.clear();
        assertThat(resolve("s")).isEqualTo("accessor of s");
        assertThat(resolve("never seen")).isEqualTo("primary-dc-down");
    }

    @Test
    void synchronousLookupUsesTheLatestResult() {
        primary.holding = true;
        assertThatThrownBy(() -> resolver.of("s")).isInstanceOf(TryAgainException.class);
        primary.holding = false;
        primary.held.forEach(Runnable::run);
        assertThat(describe(resolver.of("s"))).isEqualTo("accessor of s web");
        assertThatThrownBy(() -> resolver.of("none"))
                .isInstanceOf(RpcException.class)
                .hasMessage("ACL not found");
    }

    @Test
    void resolvesReplicatedTokensLocally() {
        replicatesTokens = true;
        assertThat(resolver.resolveAsync("s")).isNull();
        assertThat(resolver.of("s").accessorId()).isEqualTo("copied");
        assertThat(primary.calls).isEmpty();
    }
}
