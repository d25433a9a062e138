package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenListStub;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.PraetorMethods;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the grants of a token are combined, cached and shown. */
class TokenResolutionTest {

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"['dc1']", "[]"})
    void grantForAnotherDatacenterRemovesNoPermissions(String localScope) {
        String identity = "'ServiceIdentities': [{'ServiceName': 'web', 'Datacenters': %s}]";
        for (List<String> scopes : List.of(List.of(localScope, "['dc2']"), List.of("['dc2']", localScope))) {
            ACLRole role = acl.asRoot(
                    AclMethods.ROLE_SET,
                    "'Role': {'Name': 'r" + acl.state().index() + "', " + identity.formatted(scopes.getFirst()) + "}");
            String secret = acl.token(identity.formatted(scopes.getLast()) + ", 'Roles': [{'ID': '" + role.id() + "'}]")
                    .secretId();
            assertThat(resolverIn("dc1").of(secret).allows(Resource.SERVICE, Access.WRITE, "web"))
                    .isTrue();
            assertThat(resolverIn("dc2").of(secret).allows(Resource.SERVICE, Access.WRITE, "web"))
                    .isTrue();
            assertThat(resolverIn("dc3").of(secret).allows(Resource.SERVICE, Access.WRITE, "web"))
                    .isEqualTo(localScope.equals("[]"));
        }
    }

    @Test
    void oldPolicyVersionsAreReleasedEvenIfTheirTokenIsIdle() {
        StateTokenResolver resolver =
                new StateTokenResolver(acl::state, acl.server.clock, "dc1", false, new CacheBudget(100_000));
        ACLPolicy policy = acl.policy("");
        String link = "'Policies': [{'ID': '" + policy.id() + "'}]";
        WeakReference<Authorizer> first =
                new WeakReference<>(resolver.of(acl.token(link).secretId()).authorizer());
        String busy = acl.token(link).secretId();
        for (int version = 0; version < 10; version++) {
            String key = version + "x".repeat(1000);
            acl.write(ACLPolicyBuilder.from(policy)
                    .rules("key \"" + key + "\" { policy = \"read\" }")
                    .build());
            assertThat(resolver.of(busy).allows(Resource.KEY, Access.READ, key)).isTrue();
        }
        System.gc();
        assertThat(first.get()).isNull();
    }

    @Test
    void linksReflectDeletesAndRenamesImmediately() {
        ACLPolicy policy = acl.policy("");
        String policies = "'Policies': [{'ID': '" + policy.id() + "'}]";
        ACLRole role = acl.asRoot(AclMethods.ROLE_SET, "'Role': {'Name': 'role', " + policies + "}");
        ACLToken token = acl.token(policies + ", 'Roles': [{'ID': '" + role.id() + "'}]");
        assertLinks(token, List.of(policy.name()), List.of("role"));

        acl.write(ACLPolicyBuilder.from(policy).name("renamed").build());
        assertLinks(token, List.of("renamed"), List.of("role"));
        assertThat(acl.asRoot(AclMethods.ROLE_LIST, "").roles().getFirst().policies())
                .hasSize(1);

        acl.asRoot(AclMethods.POLICY_DELETE, "'PolicyID': '" + policy.id() + "'");
        assertLinks(token, List.of(), List.of("role"));
        assertThat(acl.asRoot(AclMethods.ROLE_LIST, "").roles().getFirst().policies())
                .isEmpty();

        acl.asRoot(AclMethods.ROLE_DELETE, "'RoleID': '" + role.id() + "'");
        assertLinks(token, List.of(), List.of());
    }

    @Test
    void rejectsATakenRoleNameWithConsulsMessages() {
        acl.asRoot(AclMethods.ROLE_SET, "'Role': {'Name': 'ops'}");
        String id = acl.asRoot(AclMethods.ROLE_SET, "'Role': {'Name': 'dev'}").id();
        assertThatThrownBy(() -> acl.asRoot(AclMethods.ROLE_SET, "'Role': {'Name': 'ops'}"))
                .hasMessageEndingWith("Invalid Role: A Role with Name \"ops\" already exists");
        assertThatThrownBy(() -> acl.asRoot(AclMethods.ROLE_SET, "'Role': {'Name': 'ops', 'ID': '" + id + "'}"))
                .hasMessageEndingWith("Invalid Role: A role with name \"ops\" already exists");
    }

    @Test
    void repeatedIdsDoNotMultiplyAPolicy() {
        String id = acl.policy("").id();
        String secret = acl.token("'Policies': [{'ID': '" + id + "'}]").secretId();
        String ids = "'PolicyIDs': ['" + id + "', '" + id + "']";
        assertThat(acl.call(AclMethods.POLICY_RESOLVE, secret, ids).policies()).hasSize(1);
        assertThat(acl.asRoot(AclMethods.POLICY_BATCH_READ, ids).policies()).hasSize(1);
    }

    @Test
    void explainingAccessIsBounded() {
        String request = "{'Resource': 'key', 'Access': 'read', 'Segment': '%s'}";
        assertThat(acl.call(
                        PraetorMethods.EXPLAIN_ACCESS,
                        "",
                        "'Requests': [" + request.formatted("k".repeat(16_384)) + "]"))
                .hasSize(1);
        assertThat(acl.start(
                                PraetorMethods.EXPLAIN_ACCESS,
                                "",
                                "'Requests': [" + request.formatted("k".repeat(16_385)) + "]")
                        .error())
                .isEqualTo("The Segment at index 0 exceeds the limit of 16384 bytes");
        String many = String.join(",", Collections.nCopies(65, request.formatted("k")));
        assertThat(acl.start(PraetorMethods.EXPLAIN_ACCESS, "", "'Requests': [" + many + "]")
                        .error())
                .contains("more than 64");
    }

    private void assertLinks(ACLToken token, List<String> policies, List<String> roles) {
        ACLToken read = acl.asRoot(
                        AclMethods.TOKEN_READ, "'TokenIDType': 'accessor', 'TokenID': '" + token.accessorId() + "'")
                .token();
        ACLTokenListStub listed = acl.asRoot(AclMethods.TOKEN_LIST, "").tokens().stream()
                .filter(stub -> stub.accessorId().equals(token.accessorId()))
                .findFirst()
                .orElseThrow();
        assertThat(read.policies()).extracting(ACLLink::name).isEqualTo(policies);
        assertThat(read.roles()).extracting(ACLLink::name).isEqualTo(roles);
        assertThat(listed.policies()).isEqualTo(read.policies());
        assertThat(listed.roles()).isEqualTo(read.roles());
    }

    private StateTokenResolver resolverIn(String datacenter) {
        return new StateTokenResolver(acl::state, acl.server.clock, datacenter, false);
    }
}
