package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.SeedSource;
import dev.praetor.consensus.Consensus;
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
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.server.RunToCompletion;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Changes every replicated kind in a primary datacenter whose followers lag, while each request of the secondary reaches
 * a random server. Every write stores its step number as the object's version.
 */
@Tag("slow")
class ConvergenceTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);
    private static final List<String> SERVICES = List.of("web", "api", "db");
    private static final List<Table<?>> TABLES = List.of(
            AclTables.POLICIES, AclTables.ROLES, AclTables.TOKENS, ConfigTables.ENTRIES, FederationTables.STATES);

    private final TestCluster cluster = new TestCluster(3);
    private final List<TestServer> primaries = new ArrayList<>();
    private final TestServer secondary = new TestServer();
    private final Set<Integer> lagging = new TreeSet<>();
    private final List<LeaderTask> tasks = new ArrayList<>();

    /** The newest version of each object that the secondary has had, and the ACL objects that it has deleted. */
    private final Map<String, Integer> versions = new HashMap<>();

    private final Set<String> revoked = new HashSet<>();
    private Random random = new Random(0);
    private boolean faulty;

    @BeforeEach
    void start() {
        cluster.acl = new AclSettings(
                true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1));
        for (int number = 0; number < 3; number++) {
            primaries.add(cluster.start(number));
        }
        advance(Duration.ofSeconds(5));
        PrimarySettings settings = new PrimarySettings("dc2", TestServer.DATACENTER, true, () -> ROOT, AclTtls.DEFAULT);
        ReplicationTools tools = new ReplicationTools(
                settings,
                this::callAnyServer,
                secondary.node.consensus(),
                secondary.clock,
                secondary.timers,
                new RunToCompletion(),
                LeaderObserver.NONE,
                new ReplicationFailures(),
                new FailingEntries(secondary.clock, () -> true));
        tasks.addAll(AclReplication.tasks(tools, new AclReplicationTracker(settings, secondary.clock), false));
        for (ReplicatedKind<?, ?> kind : List.of(
                new ReplicatedConfigEntries(TestServer.DATACENTER, secondary.node.consensus()::snapshot),
                new ReplicatedFederationStates(TestServer.DATACENTER))) {
            tasks.add(new Replicator<>(kind, tools, true, Pacing::standard, RoundObserver.NONE));
        }
        restartReplication();
    }

    @AfterEach
    void close() {
        tasks.forEach(LeaderTask::stop);
        secondary.close();
        cluster.close();
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void secondaryNeverMovesBackAndEndsUpEqual(long seed) {
        random = new Random(seed);
        for (int step = 1; step <= 600; step++) {
            faulty = true;
            change(step);
            if (random.nextInt(5) == 0) {
                toggleLag(1 + random.nextInt(2));
            }
            if (random.nextInt(40) == 0) {
                restartReplication();
            }
            advance(Duration.ofMillis(random.nextInt(400)));
            assertNothingMovedBack();
            if (step % 30 == 0) {
                settle();
                assertThat(contents(secondary)).as("step %d", step).isEqualTo(contents(leader()));
            }
        }
        // Neither the timeouts of blocking queries nor a new leader rewrite anything.
        List<Long> before = lastChanges();
        advance(Duration.ofMinutes(6));
        restartReplication();
        settle();
        assertThat(lastChanges()).isEqualTo(before);
    }

    /** Earlier releases could store an old version, and count its change as replicated. */
    @Test
    void repairsAReplicaThatDiffers() {
        ACLPolicy old = setPolicy(new ACLPolicyBuilder().name("app"), 1);
        setPolicy(ACLPolicyBuilder.from(old), 2);
        settle();
        secondary
                .node
                .consensus()
                .apply(
                        new Command(MessageType.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(List.of(old))),
                        Consensus.ANY_TERM);
        assertThat(contents(secondary)).isNotEqualTo(contents(leader()));

        setPolicy(new ACLPolicyBuilder().name("other"), 3);
        settle();

        assertThat(contents(secondary)).isEqualTo(contents(leader()));
    }

    private TestServer leader() {
        return primaries.getFirst();
    }

    private <Q, R> Reply<R> callAnyServer(Method<Q, R> method, Q request) {
        if (faulty && random.nextInt(30) == 0) {
            return Reply.failed(new RpcException("connection reset"));
        }
        TestServer server = primaries.get(random.nextInt(primaries.size()));
        PendingReply<Boolean> arrived = new PendingReply<>();
        secondary.timers.schedule(Duration.ofMillis(random.nextInt(300)), () -> arrived.succeed(true));
        return arrived.then(_ -> server.node.router().call(method, request, Caller.SELF))
                .map(RpcResponse::value);
    }

    private void toggleLag(int follower) {
        if (lagging.add(follower)) {
            cluster.delay(follower);
        } else {
            lagging.remove(follower);
            cluster.resume(follower);
        }
    }

    /** A new leader of the secondary knows nothing about earlier rounds. */
    private void restartReplication() {
        tasks.forEach(LeaderTask::stop);
        tasks.forEach(task -> task.start(secondary.node.consensus().leadership().term()));
    }

    private void advance(Duration time) {
        for (Duration left = time; left.isPositive(); left = left.minusSeconds(1)) {
            Duration step = Collections.min(List.of(left, Duration.ofSeconds(1)));
            leader().advance(step);
            secondary.advance(step);
        }
    }

    /** Ends all faults, and waits for longer than the longest backoff. */
    private void settle() {
        faulty = false;
        List.copyOf(lagging).forEach(this::toggleLag);
        advance(Duration.ofSeconds(30));
    }

    private void change(int version) {
        switch (random.nextInt(6)) {
            case 0 -> changePolicy(version);
            case 1 -> changeRole(version);
            case 2 -> changeToken(version);
            case 3 -> changeFederationState(version);
            default -> changeConfigEntry(version);
        }
    }

    /** Returns a random object that this test created, or null to create another. */
    private <R> @Nullable R pick(Table<R> table, Function<R, String> description) {
        List<R> rows = rows(leader(), table).stream()
                .filter(row -> description.apply(row).matches("\\d+"))
                .sorted(Comparator.comparing(description))
                .toList();
        return rows.size() < 3 ? null : rows.get(random.nextInt(rows.size()));
    }

    private void changePolicy(int version) {
        ACLPolicy policy = pick(AclTables.POLICIES, ACLPolicy::description);
        if (policy != null && random.nextInt(3) == 0) {
            leader().call(AclMethods.POLICY_DELETE, new ACLPolicyDeleteRequest(policy.id(), "", AS_ROOT));
            return;
        }
        setPolicy(policy == null ? new ACLPolicyBuilder().name("p" + version) : ACLPolicyBuilder.from(policy), version);
    }

    private ACLPolicy setPolicy(ACLPolicyBuilder policy, int version) {
        policy.description("" + version).rules("key \"" + version + "\" { policy = \"write\" }");
        return leader().call(AclMethods.POLICY_SET, new ACLPolicySetRequest(policy.build(), "", AS_ROOT));
    }

    private @Nullable List<ACLLink> link() {
        ACLPolicy policy = pick(AclTables.POLICIES, ACLPolicy::description);
        return policy == null ? null : List.of(new ACLLink(policy.id(), ""));
    }

    private void changeRole(int version) {
        ACLRole role = pick(AclTables.ROLES, ACLRole::description);
        if (role != null && random.nextInt(3) == 0) {
            leader().call(AclMethods.ROLE_DELETE, new ACLRoleDeleteRequest(role.id(), "", AS_ROOT));
            return;
        }
        ACLRoleBuilder next = role == null ? new ACLRoleBuilder().name("r" + version) : ACLRoleBuilder.from(role);
        next.description("" + version).policies(link());
        leader().call(AclMethods.ROLE_SET, new ACLRoleSetRequest(next.build(), "", AS_ROOT));
    }

    private void changeToken(int version) {
        ACLToken token = pick(AclTables.TOKENS, ACLToken::description);
        if (token != null && random.nextInt(3) == 0) {
            leader().call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
            return;
        }
        ACLTokenBuilder next = token == null ? new ACLTokenBuilder() : ACLTokenBuilder.from(token);
        next.description("" + version).policies(link());
        leader().call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(next.build(), token == null, "", AS_ROOT));
    }

    private void changeFederationState(int version) {
        FederationState state = new FederationState(
                "dc" + (3 + random.nextInt(3)), null, Instant.ofEpochSecond(version), 0, new RaftIndex(0, 0));
        String operation = random.nextInt(4) == 0 ? FederationStateRequest.DELETE : FederationStateRequest.UPSERT;
        leader().node
                .consensus()
                .apply(
                        new Command(
                                MessageType.FEDERATION_STATE,
                                new FederationStateRequest("", operation, state, AS_ROOT)),
                        Consensus.ANY_TERM);
    }

    /** The entries depend on each other, so the primary rejects some of these changes. */
    private void changeConfigEntry(int version) {
        String protocol = random.nextInt(3) == 0 ? "tcp" : "http";
        String service = SERVICES.get(random.nextInt(SERVICES.size()));
        String other = SERVICES.get(random.nextInt(SERVICES.size()));
        Map<String, Object> fields = new HashMap<>(Map.of("Name", service, "Meta", Map.of("version", "" + version)));
        fields.putAll(
                switch (random.nextInt(5)) {
                    case 0 ->
                        Map.of("Kind", "proxy-defaults", "Name", "global", "Config", Map.of("protocol", protocol));
                    case 1 -> Map.of("Kind", "service-defaults", "Protocol", protocol);
                    case 2 -> Map.of("Kind", "service-resolver", "Failover", Map.of("*", Map.of("Service", other)));
                    case 3 ->
                        Map.of("Kind", "service-splitter", "Splits", List.of(Map.of("Weight", 100, "Service", other)));
                    default ->
                        Map.of(
                                "Kind",
                                "service-intentions",
                                "Sources",
                                List.of(Map.of("Name", other, "Action", "deny")));
                });
        boolean deletes = random.nextInt(3) == 0;
        ConfigEntryRequest request = new ConfigEntryRequest(
                "", deletes ? ConfigEntryRequest.DELETE : ConfigEntryRequest.UPSERT, EntryReader.read(fields), AS_ROOT);
        if (deletes) {
            leader().start(ConfigMethods.DELETE, request);
        } else {
            leader().start(ConfigMethods.APPLY, request);
        }
    }

    private record Content(String version, String details) {}

    private static Map<String, Content> contents(TestServer server) {
        Map<String, Content> all = new TreeMap<>();
        rows(server, AclTables.POLICIES)
                .forEach(row -> all.put("acl policy " + row.id(), new Content(row.description(), row.rules())));
        rows(server, AclTables.ROLES)
                .forEach(row -> all.put("acl role " + row.id(), new Content(row.description(), "" + row.hash())));
        rows(server, AclTables.TOKENS).stream()
                .filter(row -> !row.local())
                .forEach(row -> all.put(
                        "acl token " + row.accessorId(), new Content(row.description(), row.secretId() + row.hash())));
        rows(server, ConfigTables.ENTRIES)
                .forEach(row -> all.put(
                        row.kind() + " " + row.name(),
                        new Content(
                                row.meta() == null ? "" : row.meta().getOrDefault("version", ""), "" + row.hash())));
        // Both test servers report a state for their own datacenter.
        rows(server, FederationTables.STATES).stream()
                .filter(row -> !row.datacenter().equals(TestServer.DATACENTER))
                .forEach(row -> all.put(
                        row.datacenter(),
                        new Content("" + row.updatedAt().getEpochSecond(), "" + row.primaryModifyIndex())));
        return all;
    }

    private static <R> List<R> rows(TestServer server, Table<R> table) {
        return AclRows.all(server.node.consensus().snapshot(), table);
    }

    private void assertNothingMovedBack() {
        Map<String, Content> contents = contents(secondary);
        assertThat(contents.keySet()).as("deleted objects that returned").noneMatch(revoked::contains);
        versions.keySet().stream()
                .filter(key -> key.startsWith("acl ") && !contents.containsKey(key))
                .forEach(revoked::add);
        contents.forEach((key, content) -> {
            if (content.version().matches("\\d+")) {
                int version = Integer.parseInt(content.version());
                assertThat(version).as("version of %s", key).isGreaterThanOrEqualTo(versions.getOrDefault(key, 0));
                versions.put(key, version);
            }
        });
    }

    private List<Long> lastChanges() {
        return TABLES.stream()
                .map(table -> secondary.node.consensus().snapshot().table(table).lastChange())
                .toList();
    }
}
