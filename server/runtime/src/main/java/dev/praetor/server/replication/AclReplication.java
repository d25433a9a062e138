package dev.praetor.server.replication;

import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.acl.ApplyTokens;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * ACL replication, run by the leader of a secondary datacenter. Policies and roles are always replicated; tokens only
 * if configured.
 */
public final class AclReplication {

    private AclReplication() {}

    /** Returns the replication tasks, all running on the executor in {@code tools}. */
    static List<LeaderTask> tasks(ReplicationTools tools, AclReplicationTracker status, boolean allowByDefault) {
        return factories(tools, status, allowByDefault).values().stream()
                .map(factory -> factory.apply(tools.executor()))
                .toList();
    }

    /**
     * Returns factories for the tasks by name, each taking the executor to run on. Empty in the primary datacenter.
     */
    public static Map<String, Function<Executor, LeaderTask>> factories(
            ReplicationTools tools, AclReplicationTracker status, boolean allowByDefault) {
        PrimarySettings settings = tools.settings();
        Map<String, Function<Executor, LeaderTask>> tasks = new LinkedHashMap<>();
        if (settings.isPrimary()) {
            return tasks;
        }
        MissingLinks links = new MissingLinks(settings, allowByDefault);
        tasks.put("acl_replication_status", _ -> status);
        tasks.put(
                "acl_policy_replication",
                executor -> replicator(
                        new ReplicatedPolicies(settings.name(), links),
                        tools.withExecutor(executor),
                        status.ofPolicies()));
        tasks.put(
                "acl_role_replication",
                executor -> replicator(
                        new ReplicatedRoles(settings.name(), links), tools.withExecutor(executor), status.ofRoles()));
        if (settings.replicatesTokens()) {
            tasks.put(
                    "acl_token_replication",
                    executor -> replicator(
                            new ReplicatedTokens(
                                    settings.name(),
                                    links,
                                    status::hasPoliciesAndRoles,
                                    () -> ApplyTokens.storesIdentities(
                                            tools.consensus().snapshot())),
                            tools.withExecutor(executor),
                            status.ofTokens()));
        }
        return tasks;
    }

    private static <S, R> LeaderTask replicator(
            ReplicatedKind<S, R> kind, ReplicationTools tools, RoundObserver observer) {
        return new Replicator<>(kind, tools, true, Pacing::forAcls, observer);
    }
}
