package dev.praetor.server.replication;

import dev.praetor.server.leader.LeaderDuty;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What the leader of a datacenter that is not the primary one copies of access control: policies and roles always, tokens when the settings say so. */
public final class AclReplication {

    private AclReplication() {}

    /** Its duties, all on the executor of the tools. */
    static List<LeaderDuty> duties(ReplicationTools tools, AclStatus status) {
        return factories(tools, status).values().stream()
                .map(factory -> factory.apply(tools.executor()))
                .toList();
    }

    /** Its duties by name, each created from the executor that it runs on; none in the primary datacenter. */
    public static Map<String, Function<Executor, LeaderDuty>> factories(ReplicationTools tools, AclStatus status) {
        PrimarySettings settings = tools.settings();
        Map<String, Function<Executor, LeaderDuty>> duties = new LinkedHashMap<>();
        if (settings.isHere()) {
            return duties;
        }
        duties.put("acl_replication_status", _ -> status);
        duties.put(
                "acl_policy_replication",
                executor -> copying(new CopiedPolicies(settings.name()), tools.on(executor), status.ofPolicies()));
        duties.put(
                "acl_role_replication",
                executor -> copying(new CopiedRoles(settings.name()), tools.on(executor), status.ofRoles()));
        if (settings.copiesTokens()) {
            duties.put(
                    "acl_token_replication",
                    executor -> copying(new CopiedTokens(settings.name()), tools.on(executor), status.ofTokens()));
        }
        return duties;
    }

    private static <S, R> LeaderDuty copying(Copied<S, R> copied, ReplicationTools tools, RoundObserver observer) {
        return new Replicator<>(copied, tools, true, Pace::ofAccessControl, observer);
    }
}
