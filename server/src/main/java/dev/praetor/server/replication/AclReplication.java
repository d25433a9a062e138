package dev.praetor.server.replication;

import dev.praetor.server.leader.LeaderDuty;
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
    static List<LeaderDuty> duties(ReplicationTools tools, AclReplicationTracker status) {
        return factories(tools, status).values().stream()
                .map(factory -> factory.apply(tools.executor()))
                .toList();
    }

    /**
     * Returns factories for the tasks by name, each taking the executor to run on. Empty in the primary datacenter.
     */
    public static Map<String, Function<Executor, LeaderDuty>> factories(
            ReplicationTools tools, AclReplicationTracker status) {
        PrimarySettings settings = tools.settings();
        Map<String, Function<Executor, LeaderDuty>> duties = new LinkedHashMap<>();
        if (settings.isHere()) {
            return duties;
        }
        duties.put("acl_replication_status", _ -> status);
        duties.put(
                "acl_policy_replication",
                executor ->
                        replicator(new ReplicatedPolicies(settings.name()), tools.on(executor), status.ofPolicies()));
        duties.put(
                "acl_role_replication",
                executor -> replicator(new ReplicatedRoles(settings.name()), tools.on(executor), status.ofRoles()));
        if (settings.copiesTokens()) {
            duties.put(
                    "acl_token_replication",
                    executor ->
                            replicator(new ReplicatedTokens(settings.name()), tools.on(executor), status.ofTokens()));
        }
        return duties;
    }

    private static <S, R> LeaderDuty replicator(
            ReplicatedKind<S, R> copied, ReplicationTools tools, RoundObserver observer) {
        return new Replicator<>(copied, tools, true, Pace::ofAccessControl, observer);
    }
}
