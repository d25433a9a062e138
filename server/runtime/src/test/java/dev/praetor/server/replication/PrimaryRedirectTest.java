package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicyBatchGetRequest;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyDeleteRequest;
import dev.praetor.model.acl.ACLPolicyGetRequest;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLRoleDeleteRequest;
import dev.praetor.model.acl.ACLRoleSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenListRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.server.TestServer;
import dev.praetor.server.settings.PrimarySettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Forwarding of requests from a secondary datacenter to the primary: semantics.md 11.12. */
class PrimaryRedirectTest {

    /** Each request's target datacenter, and whether it included local tokens. */
    private final List<String> routed = new ArrayList<>();

    private Router router(PrimarySettings settings, boolean aclsEnabled) {
        return new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q original, Caller caller) {
                Q request = settings.redirect(method, original, aclsEnabled);
                boolean local = request instanceof ACLTokenListRequest list && list.includeLocal();
                routed.add(
                        method.name() + " " + method.routing().datacenter().apply(request) + (local ? " local" : ""));
                return Reply.failed(new RpcException("not this time"));
            }
        };
    }

    private List<String> routeAll(boolean replicatesTokens, String secret, boolean aclsEnabled) {
        PrimarySettings settings = new PrimarySettings("dc2", "dc1", replicatesTokens, () -> secret, AclTtls.DEFAULT);
        return routeAll(router(settings, aclsEnabled));
    }

    private List<String> routeAll(Router router) {
        routed.clear();
        call(
                router,
                AclMethods.POLICY_SET,
                new ACLPolicySetRequest(new ACLPolicyBuilder().build(), "dc2", TestServer.NO_TOKEN));
        call(router, AclMethods.POLICY_DELETE, new ACLPolicyDeleteRequest("", "", TestServer.NO_TOKEN));
        call(router, AclMethods.POLICY_READ, new ACLPolicyGetRequest("", "", "dc2", TestServer.DEFAULT));
        call(
                router,
                AclMethods.ROLE_SET,
                new ACLRoleSetRequest(new ACLRoleBuilder().build(), "dc2", TestServer.NO_TOKEN));
        call(router, AclMethods.ROLE_DELETE, new ACLRoleDeleteRequest("", "dc2", TestServer.NO_TOKEN));
        call(router, AclMethods.TOKEN_SET, token(false));
        call(router, AclMethods.TOKEN_SET, token(true));
        call(router, AclMethods.TOKEN_CLONE, token(false));
        call(router, AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest("", "dc2", TestServer.NO_TOKEN));
        call(router, AclMethods.TOKEN_READ, new ACLTokenGetRequest("", "", false, "dc2", TestServer.DEFAULT));
        call(
                router,
                AclMethods.TOKEN_LIST,
                new ACLTokenListRequest(true, true, "", "", "", "", "dc2", TestServer.DEFAULT));
        call(router, AclMethods.POLICY_RESOLVE, new ACLPolicyBatchGetRequest(null, "dc2", TestServer.DEFAULT));
        return routed;
    }

    private static <Q, R> void call(Router router, Method<Q, R> method, Q request) {
        router.call(method, request, Caller.SELF);
    }

    private static ACLTokenSetRequest token(boolean local) {
        return new ACLTokenSetRequest(new ACLTokenBuilder().local(local).build(), false, "dc2", TestServer.NO_TOKEN);
    }

    @Test
    void primaryHandlesEntriesAddressedToAnotherDatacenter() {
        routed.clear();
        ConfigEntryRequest request = new ConfigEntryRequest(
                "dc2",
                ConfigEntryRequest.UPSERT,
                new ServiceConfigEntryBuilder().name("web").build(),
                TestServer.NO_TOKEN);
        call(router(PrimarySettings.forPrimary("dc1"), false), ConfigMethods.APPLY, request);
        assertThat(routed).containsExactly("ConfigEntry.Apply dc1");
    }

    @Test
    void policiesRolesAndGlobalTokensAreWrittenInThePrimary() {
        assertThat(routeAll(true, "secret", true))
                .containsExactly(
                        "ACL.PolicySet dc1",
                        "ACL.PolicyDelete dc1",
                        "ACL.PolicyRead dc2",
                        "ACL.RoleSet dc1",
                        "ACL.RoleDelete dc1",
                        "ACL.TokenSet dc1",
                        "ACL.TokenSet dc2",
                        "ACL.TokenClone dc2",
                        "ACL.TokenDelete dc2",
                        "ACL.TokenRead dc2",
                        "ACL.TokenList dc2 local",
                        "ACL.PolicyResolve dc2");
    }

    @Test
    void forwardsTokenRequestsWithoutTokenReplication() {
        List<String> withoutReplication = List.of(
                "ACL.PolicySet dc1",
                "ACL.PolicyDelete dc1",
                "ACL.PolicyRead dc2",
                "ACL.RoleSet dc1",
                "ACL.RoleDelete dc1",
                "ACL.TokenSet dc1",
                "ACL.TokenSet dc2",
                "ACL.TokenClone dc1",
                "ACL.TokenDelete dc1",
                "ACL.TokenRead dc1",
                "ACL.TokenList dc1",
                "ACL.PolicyResolve dc1");
        assertThat(routeAll(false, "secret", true)).isEqualTo(withoutReplication);
        assertThat(routeAll(true, "", true)).as("no replication token").isEqualTo(withoutReplication);
    }

    @Test
    void forwardsNothingWhenAclsAreDisabled() {
        assertThat(routeAll(false, "", false)).noneMatch(call -> call.contains("dc1"));
    }

    @Test
    void primaryForwardsNothing() {
        assertThat(routeAll(router(PrimarySettings.forPrimary("dc2"), true))).noneMatch(call -> call.contains("dc1"));
    }
}
