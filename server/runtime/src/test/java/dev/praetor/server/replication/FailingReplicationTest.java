package dev.praetor.server.replication;

import static dev.praetor.server.TestEntries.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyDeleteRequest;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLRoleDeleteRequest;
import dev.praetor.model.acl.ACLRoleSetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.server.RunToCompletion;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestFailures;
import dev.praetor.server.TestServer;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A secondary datacenter that cannot store some objects, because its store is full or its log rejects them. */
class FailingReplicationTest {
    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);
    private static final String REJECTED = "rejected by the test";
    private static final String LARGE = "x".repeat(40_000);
    private static final String DENY = "'Sources': [{'Name': 'web', 'Action': 'deny'}]";

    private final TestServer primary = new TestServer(
            new AclSettings(true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));
    private final TestCluster cluster = new TestCluster(3);
    private final TestServer secondary = cluster.start(0);
    private final ReplicationFailures kinds = new ReplicationFailures();
    private final List<LeaderTask> tasks = new ArrayList<>();
    private int requests;

    FailingReplicationTest() {
        cluster.start(1);
        cluster.start(2);
        advance(3);
        PrimarySettings settings = new PrimarySettings("dc2", TestServer.DATACENTER, true, () -> ROOT, AclTtls.DEFAULT);
        ReplicationTools tools = new ReplicationTools(
                settings,
                this::callPrimary,
                secondary.node.consensus(),
                cluster.clock,
                cluster.timers,
                new RunToCompletion(),
                LeaderObserver.NONE,
                kinds,
                secondary.node.context().failingEntries());
        tasks.addAll(AclReplication.tasks(tools, new AclReplicationTracker(settings, cluster.clock), false));
        for (ReplicatedKind<?, ?> kind : List.of(
                new ReplicatedConfigEntries(TestServer.DATACENTER, this::state),
                new ReplicatedFederationStates(TestServer.DATACENTER))) {
            tasks.add(new Replicator<>(kind, tools, true, Pacing::standard, RoundObserver.NONE));
        }
        tasks.forEach(this::start);
        advance(3);
    }

    private void start(LeaderTask task) {
        task.start(secondary.node.consensus().leadership().term());
    }

    @AfterEach
    void close() {
        tasks.forEach(LeaderTask::stop);
        cluster.close();
        primary.close();
    }

    private <Q, R> Reply<R> callPrimary(Method<Q, R> method, Q request) {
        requests++;
        return primary.node.router().call(method, request, Caller.SELF).map(RpcResponse::value);
    }

    private void advance(int seconds) {
        for (int step = 0; step < 4 * seconds; step++) {
            primary.advance(Duration.ofMillis(250));
            secondary.advance(Duration.ofMillis(250));
        }
    }

    private StateSnapshot state() {
        return secondary.node.consensus().snapshot();
    }

    private <R> @Nullable R replica(Table<R> table, String id) {
        return state().table(table).rows().get(AclTables.key(id));
    }

    private @Nullable ConfigEntry replica(String kind, String name) {
        return FindEntries.get(state(), kind, name);
    }

    private ACLToken set(ACLTokenBuilder builder) {
        ACLToken token = builder.build();
        return primary.call(
                AclMethods.TOKEN_SET,
                new ACLTokenSetRequest(token, token.accessorId().isEmpty(), "", AS_ROOT));
    }

    private ACLPolicy set(ACLPolicyBuilder policy) {
        return primary.call(AclMethods.POLICY_SET, new ACLPolicySetRequest(policy.build(), "", AS_ROOT));
    }

    private ACLRole set(ACLRoleBuilder role) {
        return primary.call(AclMethods.ROLE_SET, new ACLRoleSetRequest(role.build(), "", AS_ROOT));
    }

    private void write(ConfigEntry entry) {
        primary.call(ConfigMethods.APPLY, new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, entry, AS_ROOT));
    }

    /** Also lets the backoff reach its limit, which must not apply to the changes that follow. */
    private void assertKeepsFailing(String kind, String entry, String error) {
        advance(70);
        int before = requests;
        long index = state().index();
        advance(60);
        assertThat(requests - before).as("a list and a fetch for each retry").isBetween(1, 6);
        assertThat(TestFailures.of(secondary)).singleElement().asString().contains(entry, error);
        assertThat(kinds.current()).containsOnlyKeys(kind);
        assertThat(state().table(AclTables.TOKENS).lastChange()).isLessThanOrEqualTo(index);
    }

    private void acceptAll() {
        cluster.rejection = _ -> "";
    }

    private void assertRecovers() {
        advance(35);
        assertThat(TestFailures.of(secondary)).isEmpty();
        assertThat(kinds.current()).isEmpty();
    }

    @Test
    void aRejectedTokenHoldsUpNoOther() {
        ACLPolicy policy = set(new ACLPolicyBuilder().name("app"));
        ACLToken revoked = set(new ACLTokenBuilder());
        ACLToken named = set(new ACLTokenBuilder().policies(List.of(new ACLLink(policy.id(), ""))));
        advance(3);
        assertThat(replica(AclTables.TOKENS, named.accessorId()))
                .extracting(ACLToken::policies)
                .isNotNull();

        cluster.rejection = command -> command.request() instanceof ACLTokenBatchSetRequest batch
                        && batch.tokens().stream()
                                .anyMatch(token -> token.name().equals("ci"))
                ? REJECTED
                : "";
        set(ACLTokenBuilder.from(named).name("ci").policies(null));
        assertKeepsFailing("acl-tokens", named.accessorId(), REJECTED);

        primary.call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(revoked.accessorId(), "", AS_ROOT));
        ACLToken added = set(new ACLTokenBuilder());
        advance(1);
        assertThat(replica(AclTables.TOKENS, revoked.accessorId())).isNull();
        assertThat(replica(AclTables.TOKENS, added.accessorId())).isNotNull();

        acceptAll();
        assertRecovers();
        assertThat(replica(AclTables.TOKENS, named.accessorId()))
                .extracting(ACLToken::name)
                .isEqualTo("ci");
    }

    @Test
    void aPolicyThatDoesNotFitKeepsItsPreviousVersionWhileOthersAreRestricted() {
        ACLPolicy grown = set(new ACLPolicyBuilder().name("grown").rules("acl = \"deny\""));
        ACLPolicy narrowed = set(new ACLPolicyBuilder().name("narrowed"));
        advance(3);
        TestFailures.fillStore(cluster, secondary);

        // The first change ends the blocking query, so that the other two share a round.
        String deny = "key_prefix \"secret/\" { policy = \"deny\" }";
        set(new ACLPolicyBuilder().name("first"));
        set(ACLPolicyBuilder.from(grown).description(LARGE));
        set(ACLPolicyBuilder.from(narrowed).rules(deny));
        advance(1);
        assertThat(replica(AclTables.POLICIES, narrowed.id()))
                .extracting(ACLPolicy::rules)
                .isEqualTo(deny);
        assertKeepsFailing("acl-policies", grown.id(), "quota exceeded");
        assertThat(replica(AclTables.POLICIES, grown.id()))
                .extracting(ACLPolicy::hash)
                .isEqualTo(grown.hash());

        TestFailures.limitStore(cluster, 2);
        assertRecovers();
        assertThat(replica(AclTables.POLICIES, grown.id()))
                .extracting(ACLPolicy::description)
                .isEqualTo(LARGE);
    }

    @Test
    void noTokenOrRoleIsStoredWithoutItsFailingDenyPolicy() {
        ACLToken existing = set(new ACLTokenBuilder());
        advance(3);
        TestFailures.fillStore(cluster, secondary);
        ACLPolicy deny =
                set(new ACLPolicyBuilder().name("deny").description(LARGE).rules("acl = \"deny\""));
        advance(1);
        List<ACLLink> policies = List.of(new ACLLink(deny.id(), ""));
        ACLRole role = set(new ACLRoleBuilder().name("restricted").policies(policies));
        advance(1);
        ACLToken direct = set(new ACLTokenBuilder().policies(policies));
        set(ACLTokenBuilder.from(existing).roles(List.of(new ACLLink(role.id(), ""))));
        advance(10);

        assertThat(replica(AclTables.ROLES, role.id())).isNull();
        assertThat(replica(AclTables.TOKENS, existing.accessorId()))
                .extracting(ACLToken::roles)
                .isNull();
        assertThat(TestFailures.of(secondary))
                .hasSize(4)
                .filteredOn(each -> each.contains("links to"))
                .hasSize(3);

        TestFailures.limitStore(cluster, 2);
        advance(60);
        assertRecovers();
        assertThat(replica(AclTables.TOKENS, direct.accessorId())).isNotNull();
        assertThat(replica(AclTables.TOKENS, existing.accessorId()))
                .extracting(ACLToken::roles)
                .isNotNull();
    }

    @Test
    void aTokenWaitsForItsPolicyAlsoBeforeThatHasFailedInThisTerm() {
        ACLToken existing = set(new ACLTokenBuilder());
        advance(3);
        TestFailures.fillStore(cluster, secondary);
        ACLPolicy deny = set(new ACLPolicyBuilder().name("deny").description(LARGE));
        advance(5);
        tasks.forEach(LeaderTask::stop);
        set(ACLTokenBuilder.from(existing).policies(links(deny)));

        tasks.reversed().forEach(this::start);
        advance(10);
        assertThat(replica(AclTables.TOKENS, existing.accessorId()))
                .extracting(ACLToken::policies)
                .isNull();
        assertThat(TestFailures.of(secondary)).anyMatch(each -> each.contains("links to " + deny.id()));
    }

    @Test
    void aTokenThatArrivesJustBeforeItsPolicyIsStoredAfterItWithoutAFailure() {
        LeaderTask policies = tasks.get(1);
        policies.stop();
        ACLToken token = set(new ACLTokenBuilder().policies(links(set(new ACLPolicyBuilder().name("deny")))));
        advance(1);
        assertThat(replica(AclTables.TOKENS, token.accessorId())).isNull();
        assertThat(kinds.current()).isEmpty();

        start(policies);
        secondary.advance(Duration.ofMillis(100));
        assertThat(replica(AclTables.TOKENS, token.accessorId())).isNotNull();
    }

    @Test
    void aBroadPolicyIsRevokedAlthoughItsReplacementFails() {
        ACLPolicy broad = set(new ACLPolicyBuilder().name("broad").rules("acl = \"write\""));
        ACLToken token = set(new ACLTokenBuilder().policies(links(broad)));
        ACLRole role = set(new ACLRoleBuilder().name("admin").policies(links(broad)));
        advance(3);
        TestFailures.fillStore(cluster, secondary);
        ACLPolicy narrow = set(new ACLPolicyBuilder().name("narrow").description(LARGE));
        advance(1);

        set(ACLTokenBuilder.from(token).policies(links(narrow)));
        set(ACLRoleBuilder.from(role).policies(links(narrow)));
        advance(1);
        assertThat(replica(AclTables.TOKENS, token.accessorId()))
                .extracting(ACLToken::policies)
                .isEqualTo(links(narrow));
        assertThat(replica(AclTables.ROLES, role.id()))
                .extracting(ACLRole::policies)
                .isEqualTo(links(narrow));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDenyPolicyAppliesUntilItsReplacementIsStored(boolean throughRole) {
        String deny = "key_prefix \"secret/\" { policy = \"deny\" }";
        ACLPolicy all = set(new ACLPolicyBuilder().name("all").rules("key_prefix \"\" { policy = \"read\" }"));
        ACLPolicy old = set(new ACLPolicyBuilder().name("old").rules(deny));
        ACLRole role = set(new ACLRoleBuilder().name("limited").policies(links(old)));
        ACLToken token = set(new ACLTokenBuilder()
                .policies(throughRole ? links(all) : Lists.concat(links(all), links(old)))
                .roles(throughRole ? List.of(new ACLLink(role.id(), "")) : null));
        advance(3);
        cluster.rejection = command -> command.request() instanceof ACLPolicyBatchSetRequest ? REJECTED : "";
        StateTokenResolver resolver = new StateTokenResolver(this::state, cluster.clock, "dc2", false);
        Supplier<List<String>> readable = () -> Stream.of("public", "secret/db")
                .filter(key -> resolver.of(token.secretId()).allows(Resource.KEY, Access.READ, key))
                .toList();

        ACLPolicy next = set(new ACLPolicyBuilder().name("next").rules(deny));
        set(ACLRoleBuilder.from(role).policies(links(next)));
        if (!throughRole) {
            set(ACLTokenBuilder.from(token).policies(Lists.concat(links(all), links(next))));
        }
        advance(3);
        assertThat(readable.get()).containsExactly("public");

        primary.call(AclMethods.POLICY_DELETE, new ACLPolicyDeleteRequest(old.id(), "", AS_ROOT));
        advance(3);
        assertThat(readable.get()).containsExactly("public");

        acceptAll();
        advance(70);
        assertRecovers();
        assertThat(replica(AclTables.POLICIES, old.id())).isNull();
        assertThat(readable.get()).containsExactly("public");
    }

    private static List<ACLLink> links(ACLPolicy policy) {
        return List.of(new ACLLink(policy.id(), policy.name()));
    }

    @Test
    void aRoleThatDoesNotFitHoldsUpNoOtherAndIsForgottenWithItsDeletion() {
        TestFailures.fillStore(cluster, secondary);
        ACLRole large = set(new ACLRoleBuilder().name("large").description(LARGE));
        assertKeepsFailing("acl-roles", large.id(), "quota exceeded");

        ACLRole small = set(new ACLRoleBuilder().name("small"));
        advance(1);
        assertThat(replica(AclTables.ROLES, small.id())).isNotNull();

        primary.call(AclMethods.ROLE_DELETE, new ACLRoleDeleteRequest(large.id(), "", AS_ROOT));
        assertRecovers();
    }

    @Test
    void aRejectedConfigEntryHoldsUpNoDeny() {
        cluster.rejection = command -> command.request() instanceof ConfigEntryRequest write
                        && write.entry().name().equals("api")
                ? REJECTED
                : "";
        write(entry("service-defaults", "api", "'MaxRequestHeadersKB': 90"));
        assertKeepsFailing("config-entries", "service-defaults \"api\"", REJECTED);

        IntStream.range(0, 70).forEach(number -> write(entry("service-intentions", "db" + number, DENY)));
        advance(1);
        assertThat(FindEntries.ofKind(state(), "service-intentions")).hasSize(70);

        acceptAll();
        assertRecovers();
        assertThat(replica("service-defaults", "api")).isNotNull();
    }

    @Test
    void anAllowForAllDestinationsWaitsForAFailingDenyButAnotherDenyDoesNot() {
        TestFailures.fillStore(cluster, secondary);
        write(entry(
                "service-intentions",
                "db",
                "'Sources': ["
                        + IntStream.range(0, 500)
                                .mapToObj(number -> "{'Name': 'web" + number + "', 'Action': 'deny'}")
                                .collect(Collectors.joining(","))
                        + "]"));
        assertKeepsFailing("config-entries", "service-intentions \"db\"", "quota exceeded");

        write(entry("service-intentions", "*", DENY));
        advance(1);
        ConfigEntry denying = replica("service-intentions", "*");
        assertThat(denying).isNotNull();

        write(entry("service-intentions", "*", "'Sources': [{'Name': '*', 'Action': 'allow'}]"));
        advance(10);
        assertThat(replica("service-intentions", "*")).isEqualTo(denying);
        assertThat(TestFailures.of(secondary)).hasSize(2);

        TestFailures.limitStore(cluster, 2);
        assertRecovers();
        assertThat(replica("service-intentions", "*")).isNotNull().isNotEqualTo(denying);
    }

    @Test
    void aFederationStateThatDoesNotFitHoldsUpNoOther() {
        report("dc4", "old");
        advance(3);
        TestFailures.fillStore(cluster, secondary);
        report("dc3", LARGE);
        assertKeepsFailing("federation-state", "dc3", "quota exceeded");

        report("dc4", "new");
        advance(1);
        assertThat(state().table(FederationTables.STATES).rows().get(FederationTables.key("dc4")))
                .asString()
                .contains("node=new");
    }

    private void report(String datacenter, String gatewayNode) {
        CheckServiceNode gateway = new CheckServiceNode(
                new NodeBuilder().node(gatewayNode).build(),
                new NodeServiceBuilder().kind("mesh-gateway").service("gateway").build(),
                List.of());
        FederationState state =
                new FederationState(datacenter, List.of(gateway), Instant.EPOCH, 0, new RaftIndex(0, 0));
        primary.call(
                FederationMethods.APPLY, new FederationStateRequest("", FederationStateRequest.UPSERT, state, AS_ROOT));
    }
}
