package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyDeleteRequest;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLReplicationStatus;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLRoleSetRequest;
import dev.praetor.model.acl.ACLServiceIdentity;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.server.RunToCompletion;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderObserver.Work;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Replication of policies, roles and tokens to a secondary datacenter: semantics.md 11.12. */
class AclReplicationTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);

    private final TestServer primary = new TestServer(
            new AclSettings(true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)));
    private final TestServer secondary = new TestServer();
    private boolean reachable = true;
    private boolean discovered = true;
    private String secret = ROOT;
    private final PrimarySettings settings =
            new PrimarySettings("dc2", TestServer.DATACENTER, true, () -> secret, AclTtls.DEFAULT);
    private final AclReplicationTracker status = new AclReplicationTracker(settings, secondary.clock);
    private final List<LeaderTask> tasks = AclReplication.tasks(
            new ReplicationTools(
                    settings,
                    new Primary() {
                        @Override
                        public <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
                            return reachable
                                    ? primary.node
                                            .router()
                                            .call(method, request, Caller.SELF)
                                            .map(RpcResponse::value)
                                    : Reply.failed(
                                            new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, "No path to datacenter"));
                        }

                        @Override
                        public boolean isKnown() {
                            return discovered;
                        }
                    },
                    secondary.node.consensus(),
                    secondary.clock,
                    secondary.timers,
                    new RunToCompletion(),
                    new LeaderObserver() {
                        @Override
                        public void recordDuration(Work work, long tookNanos) {}

                        @Override
                        public void replicated(String kind, long index) {
                            metrics.put(kind, index);
                        }

                        @Override
                        public void replicationFailed(String kind) {
                            metrics.put(kind, -1L);
                        }
                    },
                    new ReplicationFailures(),
                    new FailingEntries(secondary.clock, () -> true)),
            status,
            false);

    /** The index replicated by the last round for each kind, or -1 if the round failed. */
    private final Map<String, Long> metrics = new TreeMap<>();

    @AfterEach
    void close() {
        tasks.reversed().forEach(LeaderTask::stop);
        secondary.close();
        primary.close();
    }

    private void startTasks() {
        tasks.forEach(task -> task.start(secondary.node.consensus().leadership().term()));
        secondary.advance(Duration.ofMillis(50));
    }

    @Test
    void aReplicaGetsTheIdentityThatItLacks() {
        ACLToken token = token(createPolicy("p1", ""), false);
        startTasks();
        ACLToken login = ACLTokenBuilder.from(token)
                .identity("sso:ada")
                .identityName("Ada")
                .build();

        new Proposals(primary.node.consensus())
                .propose(
                        MessageType.ACL_TOKEN_SET,
                        new ACLTokenBatchSetRequest(List.of(login), false, false, false, false),
                        "");
        secondary.advance(Duration.ofSeconds(5));

        assertThat(secondary
                        .node
                        .consensus()
                        .snapshot()
                        .table(AclTables.TOKENS)
                        .rows()
                        .get(AclTables.key(token.accessorId())))
                .extracting(ACLToken::identity, ACLToken::identityName)
                .containsExactly("sso:ada", "Ada");
    }

    @Test
    void replicatesExistingObjectsAndChanges() {
        ACLPolicy policy = createPolicy("p1", "");
        startTasks();
        assertReplicated();
        ACLToken token = token(policy, false);
        secondary.advance(Duration.ofMillis(50));
        assertReplicated();
        primary.call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
        primary.call(AclMethods.POLICY_DELETE, new ACLPolicyDeleteRequest(policy.id(), "", AS_ROOT));
        secondary.advance(Duration.ofSeconds(2));
        assertReplicated();
        ACLReplicationStatus current = status.status();
        assertThat(current.enabled() && current.running()).isTrue();
        assertThat(current.sourceDatacenter()).isEqualTo(TestServer.DATACENTER);
        assertThat(current.replicationType()).isEqualTo("tokens");
        assertThat(current.replicatedIndex()).isPositive();
        assertThat(current.replicatedTokenIndex()).isPositive();
        assertThat(current.lastErrorMessage()).isEmpty();
    }

    @Test
    void firstTokensWaitForTheirPoliciesAndRoles() {
        long term = secondary.node.consensus().leadership().term();
        for (LeaderTask task : tasks.reversed().subList(0, 2)) {
            task.start(term);
            secondary.advance(Duration.ofSeconds(1));
            assertThat(metrics).doesNotContainKey("acl-tokens");
        }
        tasks.get(1).start(term);
        secondary.advance(Duration.ofSeconds(1));
        assertReplicated();
    }

    @Test
    void doesNotReplicateLocalTokens() {
        ACLToken local = token(createPolicy("p1", ""), true);
        startTasks();
        assertThat(secondary
                        .node
                        .consensus()
                        .snapshot()
                        .table(AclTables.TOKENS)
                        .rows()
                        .get(AclTables.key(local.accessorId())))
                .isNull();
    }

    @Test
    void replicatesPoliciesThatSwapNames() {
        ACLPolicy first = createPolicy("first", "");
        ACLPolicy second = createPolicy("second", "");
        startTasks();
        rename(first, "third");
        rename(second, "first");
        rename(first, "second");
        secondary.advance(Duration.ofSeconds(2));
        assertReplicated();
    }

    @Test
    void replicatesNewSecretOfRecreatedToken() {
        ACLPolicy policy = createPolicy("p1", "");
        ACLToken token = token(policy, false);
        startTasks();
        cutOffTokenReplication();
        primary.call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
        primary.call(
                AclMethods.TOKEN_SET,
                new ACLTokenSetRequest(
                        new ACLTokenBuilder()
                                .accessorId(token.accessorId())
                                .policies(token.policies())
                                .build(),
                        true,
                        "",
                        AS_ROOT));
        reachable = true;
        secondary.advance(Duration.ofMinutes(2));
        assertReplicated();
    }

    @Test
    void replicatesNewExpirationOfRecreatedToken() {
        ACLToken token = token(createPolicy("p1", ""), false);
        startTasks();
        cutOffTokenReplication();
        primary.call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
        ACLToken expiring = ACLTokenBuilder.from(token)
                .expirationTime(token.createTime().plusSeconds(3600))
                .build();
        assertThat(primary.call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(expiring, true, "", AS_ROOT))
                        .hash())
                .isEqualTo(token.hash());
        reachable = true;
        secondary.advance(Duration.ofMinutes(2));
        assertReplicated();
    }

    @Test
    void replicatesChangeOfIdentityThatKeepsTheHash() {
        ACLToken forService = new ACLTokenBuilder()
                .serviceIdentities(List.of(new ACLServiceIdentity("web", List.of("dc2"))))
                .build();
        ACLToken token = primary.call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(forService, true, "", AS_ROOT));
        startTasks();
        ACLToken forNode = ACLTokenBuilder.from(token)
                .serviceIdentities(null)
                .nodeIdentities(List.of(new ACLNodeIdentity("web", "dc2")))
                .build();
        assertThat(primary.call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(forNode, false, "", AS_ROOT))
                        .hash())
                .isEqualTo(token.hash());
        secondary.advance(Duration.ofMinutes(2));
        assertReplicated();
    }

    @Test
    void retriesUnreachablePrimaryAndKeepsLastError() {
        reachable = false;
        startTasks();
        assertThat(status.status().lastErrorMessage()).isEqualTo("No path to datacenter");
        assertThat(status.status().lastError().toEpochMilli() % 1000).isZero();
        assertThat(metrics).isEqualTo(Map.of("acl-policies", -1L, "acl-roles", -1L));
        reachable = true;
        createPolicy("p1", "");
        secondary.advance(Duration.ofSeconds(3));
        assertReplicated();
        assertThat(status.status().lastErrorMessage()).isEqualTo("No path to datacenter");
        assertThat(status.status().lastSuccess()).isAfter(status.status().lastError());
        assertThat(metrics)
                .containsEntry("acl-policies", status.status().replicatedIndex())
                .containsEntry("acl-roles", status.status().replicatedRoleIndex())
                .containsEntry("acl-tokens", status.status().replicatedTokenIndex());
    }

    /** A new server may become leader long before it joins the WAN pool, and should not wait out the backoff. */
    @Test
    void startsWhenPrimaryIsDiscovered() {
        reachable = false;
        discovered = false;
        startTasks();
        secondary.advance(Duration.ofSeconds(10));
        createPolicy("p1", "");
        reachable = true;
        discovered = true;
        secondary.advance(Duration.ofMillis(200));
        assertReplicated();
    }

    @Test
    void waitsForReplicationToken() {
        secret = "";
        startTasks();
        assertThat(rows(secondary, AclTables.POLICIES, ACLPolicy::id)).isEmpty();
        assertThat(status.status().running()).isTrue();
        assertThat(status.status().lastErrorMessage()).isEmpty();
        secret = ROOT;
        secondary.advance(Duration.ofSeconds(2));
        assertReplicated();
    }

    @Test
    void readOnlyReplicationTokenLeavesTokensUnchanged() {
        ACLToken reader = token(createPolicy("reader", "acl = \"read\""), false);
        var laterPolicy = createPolicy("later", "");
        startTasks();
        secret = reader.secretId();
        ACLToken later = token(laterPolicy, false);
        secondary.advance(Duration.ofMinutes(10));
        token(createPolicy("latest", ""), false);
        secondary.advance(Duration.ofMinutes(10));
        assertThat(status.status().lastErrorMessage())
                .isEqualTo("failed to retrieve unredacted tokens - replication token in use does not grant acl:write");
        assertThat(rows(secondary, AclTables.TOKENS, ACLToken::accessorId))
                .containsKeys(reader.accessorId(), later.accessorId());
        assertThat(rows(secondary, AclTables.POLICIES, ACLPolicy::id))
                .isEqualTo(rows(primary, AclTables.POLICIES, ACLPolicy::id));
    }

    @Test
    void stopsWhenTermEnds() {
        startTasks();
        tasks.reversed().forEach(LeaderTask::stop);
        ACLPolicy late = createPolicy("late", "");
        secondary.advance(Duration.ofMinutes(10));
        assertThat(rows(secondary, AclTables.POLICIES, ACLPolicy::id)).doesNotContainKey(late.id());
        assertThat(status.status().running()).isFalse();
    }

    /** Applies random changes in the primary, with random outages. */
    @Test
    void convergesAfterRandomChanges() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        startTasks();
        List<ACLPolicy> policies = new ArrayList<>();
        List<ACLToken> tokens = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            reachable = random.nextInt(10) != 0;
            int choice = random.nextInt(6);
            if (choice == 0 || policies.size() < 3) {
                policies.add(createPolicy("p" + step, "key \"" + random.nextInt(5) + "\" { policy = \"read\" }"));
            } else if (choice == 1) {
                ACLPolicy deleted = policies.remove(random.nextInt(policies.size()));
                primary.call(AclMethods.POLICY_DELETE, new ACLPolicyDeleteRequest(deleted.id(), "", AS_ROOT));
            } else if (choice == 2) {
                swap(policies.get(0), policies.get(1 + random.nextInt(policies.size() - 1)), step);
            } else if (choice == 3) {
                tokens.add(token(policies.get(random.nextInt(policies.size())), random.nextInt(4) == 0));
            } else if (choice == 4 && !tokens.isEmpty()) {
                ACLToken deleted = tokens.remove(random.nextInt(tokens.size()));
                primary.call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(deleted.accessorId(), "", AS_ROOT));
            } else {
                role("r" + step, policies.get(random.nextInt(policies.size())));
            }
            secondary.advance(Duration.ofMillis(random.nextInt(700)));
            if (step % 40 == 39) {
                reachable = true;
                // An entry that waits for a link is retried when a blocking query times out, on the primary's clock.
                for (int second = 0; second < 180; second++) {
                    primary.advance(Duration.ofSeconds(1));
                    secondary.advance(Duration.ofSeconds(1));
                }
                assertReplicated();
            }
        }
    }

    private void swap(ACLPolicy one, ACLPolicy other, int step) {
        String name = name(one);
        String otherName = name(other);
        rename(one, "between" + step);
        rename(other, name);
        rename(one, otherName);
    }

    private String name(ACLPolicy policy) {
        return primary.node
                .consensus()
                .snapshot()
                .table(AclTables.POLICIES)
                .rows()
                .get(AclTables.key(policy.id()))
                .name();
    }

    private ACLPolicy createPolicy(String name, String rules) {
        return write(new ACLPolicyBuilder().name(name).rules(rules).build());
    }

    private void rename(ACLPolicy policy, String name) {
        write(ACLPolicyBuilder.from(policy).name(name).build());
    }

    private ACLPolicy write(ACLPolicy policy) {
        return primary.call(AclMethods.POLICY_SET, new ACLPolicySetRequest(policy, "", AS_ROOT));
    }

    private void role(String name, ACLPolicy policy) {
        primary.call(
                AclMethods.ROLE_SET,
                new ACLRoleSetRequest(
                        new ACLRoleBuilder()
                                .name(name)
                                .policies(List.of(new ACLLink(policy.id(), "")))
                                .build(),
                        "",
                        AS_ROOT));
    }

    private ACLToken token(ACLPolicy policy, boolean local) {
        return primary.call(
                AclMethods.TOKEN_SET,
                new ACLTokenSetRequest(
                        new ACLTokenBuilder()
                                .policies(List.of(new ACLLink(policy.id(), "")))
                                .local(local)
                                .build(),
                        true,
                        "",
                        AS_ROOT));
    }

    /** Also ends the blocking query in flight, which would still deliver the next change. */
    private void cutOffTokenReplication() {
        reachable = false;
        token(createPolicy("other", ""), false);
        secondary.advance(Duration.ofSeconds(5));
    }

    private void assertReplicated() {
        assertThat(rows(secondary, AclTables.POLICIES, ACLPolicy::id))
                .isEqualTo(rows(primary, AclTables.POLICIES, ACLPolicy::id));
        assertThat(rows(secondary, AclTables.ROLES, ACLRole::id))
                .isEqualTo(rows(primary, AclTables.ROLES, ACLRole::id));
        Map<String, Object> tokens = rows(primary, AclTables.TOKENS, ACLToken::accessorId);
        primary.node.consensus().snapshot().table(AclTables.TOKENS).rows().prefix(new byte[0]).toList().stream()
                .filter(ACLToken::local)
                .forEach(token -> tokens.remove(token.accessorId()));
        assertThat(rows(secondary, AclTables.TOKENS, ACLToken::accessorId)).isEqualTo(tokens);
    }

    /** Returns the rows in a form that can be compared regardless of their indexes. */
    private static <R> Map<String, Object> rows(TestServer server, Table<R> table, Function<R, String> id) {
        Map<String, Object> rows = new TreeMap<>();
        for (R row : server.node
                .consensus()
                .snapshot()
                .table(table)
                .rows()
                .prefix(new byte[0])
                .toList()) {
            rows.put(
                    id.apply(row),
                    switch (row) {
                        case ACLPolicy policy -> policy.name() + policy.rules() + policy.hash();
                        case ACLToken token ->
                            token.secretId() + token.hash() + token.expirationTime() + token.nodeIdentities();
                        case ACLRole role -> role.name() + role.hash();
                        default -> throw new AssertionError(row);
                    });
        }
        return rows;
    }
}
