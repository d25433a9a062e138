package dev.praetor.server.recovery;

import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.recovery.LostServer;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checks of {@code doctor} that concern the servers. Pure.
 *
 * @param local this server's Raft state
 * @param survey includes this server
 * @param names resolves node IDs to names
 * @param superseded whether gossip reports a recovery that this server has not followed
 */
record ServerChecks(
        RaftPosition local,
        StatusSurvey survey,
        List<BackupReport> backups,
        UnaryOperator<String> names,
        boolean superseded,
        Instant now) {
    private static final long MAX_CLOCK_SKEW_MILLIS = 1000;

    List<Observation> findings() {
        List<DiskUsage> disks = survey.statuses().stream()
                .map(status -> new DiskUsage(status.node(), status.diskFree(), status.diskTotal()))
                .toList();
        return Stream.concat(
                        Stream.of(leader(), quorum(), versions(), clock(), DiskUsage.check(disks))
                                .filter(Objects::nonNull),
                        backup().stream())
                .toList();
    }

    private Observation leader() {
        Set<String> responding = survey.responding(local.cluster());
        // A follower remembers a leader that has just stopped, and a leader takes a moment to notice its loss of
        // quorum.
        if (responding.contains(local.leader()) && tolerance() >= 0) {
            return Observation.ok("leader", "The leader is " + names.apply(local.leader()));
        }
        if (local.voters().isEmpty()) {
            return Problem.NOT_JOINED.observed("There is no leader: this server has not joined a cluster");
        }
        String lost = "There is no leader: quorum is lost" + (tolerance() < 0 ? "; " + describeVoters() : "");
        if (superseded) {
            return Problem.RECOVERY_BLOCKED.observed(
                    lost + ". Gossip reports that the cluster was recovered without this server");
        }
        // The planner decides, so that doctor suggests no recovery for which the command finds no plan.
        try {
            RecoveryPlan plan = RecoveryPlanner.plan(local.cluster(), survey, names);
            return Problem.QUORUM_LOST.observed(
                    lost, plan.lost().stream().map(LostServer::node).sorted().toList());
        } catch (RpcException conflict) {
            return tolerance() < 0
                    ? Problem.RECOVERY_BLOCKED.observed(lost + ". " + conflict.getMessage(), silentVoters())
                    : Problem.NO_LEADER.observed("There is no leader, although a majority of the voters responds");
        }
    }

    private List<String> silentVoters() {
        Set<String> responding = survey.responding(local.cluster());
        return local.voters().stream()
                .filter(id -> !responding.contains(id))
                .map(names)
                .sorted()
                .toList();
    }

    /** Returns how many more voters can fail; negative if quorum is lost. */
    private int tolerance() {
        int voters = local.voters().size();
        return voters - silentVoters().size() - (voters / 2 + 1);
    }

    private String describeVoters() {
        List<String> silent = silentVoters();
        int voters = local.voters().size();
        return (voters - silent.size()) + " of " + voters + " voters respond"
                + (silent.isEmpty() ? "" : " (not " + String.join(", ", silent) + ")");
    }

    private List<String> unusableVoters() {
        return survey.statuses().stream()
                .filter(status -> local.voters().contains(status.id())
                        && status.storage() != null
                        && !status.storage().isUsable())
                .map(ServerStatus::node)
                .sorted()
                .toList();
    }

    private @Nullable Observation quorum() {
        List<String> silent = silentVoters();
        String state = describeVoters();
        int tolerance = tolerance();
        List<String> unusable = unusableVoters();
        if (!unusable.isEmpty()) {
            state += ", but " + String.join(", ", unusable) + " cannot store writes";
            tolerance -= unusable.size();
        }
        if (tolerance > 0) {
            return Observation.ok("quorum", state + "; " + tolerance + " more can fail");
        }
        if (silent.isEmpty() && !unusable.isEmpty()) {
            // The disk check reports this, with the fix.
            return null;
        }
        return silent.isEmpty()
                ? Problem.TOO_FEW_SERVERS.observed(state + "; the cluster tolerates no failure")
                : Problem.VOTERS_DOWN.observed(
                        state + (tolerance < 0 ? "; quorum is lost" : "; the cluster tolerates no further failure"),
                        silent);
    }

    private Observation versions() {
        Map<String, Set<String>> nodes = new TreeMap<>();
        survey.statuses()
                .forEach(status -> nodes.computeIfAbsent(status.version(), _ -> new TreeSet<>())
                        .add(status.node()));
        survey.outdated()
                .forEach(id -> nodes.computeIfAbsent("an earlier release", _ -> new TreeSet<>())
                        .add(names.apply(id)));
        if (nodes.size() <= 1) {
            return Observation.ok("versions", "All responding servers run " + String.join("", nodes.keySet()));
        }
        String list = nodes.entrySet().stream()
                .map(version -> version.getKey() + " on " + String.join(", ", version.getValue()))
                .collect(Collectors.joining("; "));
        return Problem.VERSIONS_DIFFER.observed("The servers run different versions: " + list);
    }

    /** A server read its clock at some time during the request, so only the skew beyond that time is certain. */
    private Observation clock() {
        for (StatusSurvey.Report ahead : survey.reports()) {
            for (StatusSurvey.Report behind : survey.reports()) {
                long skew = (ahead.status().wallMillis() - ahead.receivedMillis())
                        - (behind.status().wallMillis() - behind.sentMillis());
                if (skew >= MAX_CLOCK_SKEW_MILLIS) {
                    return Problem.CLOCK_SKEW.observed(
                            "The clock of " + ahead.status().node() + " is " + skew + " ms ahead of that of "
                                    + behind.status().node());
                }
            }
        }
        return Observation.ok("clock", "The clocks of the responding servers are less than 1 s apart");
    }

    /** Any voter can become the leader, so each must be able to continue the schedule. */
    private List<String> unreadyForBackups() {
        boolean scheduled = backups.stream().anyMatch(report -> report.lockKey().equals(BackupReport.EMBEDDED))
                || survey.statuses().stream()
                        .map(ServerStatus::backup)
                        .anyMatch(backup -> backup != null && backup.scheduled());
        List<String> problems = new ArrayList<>();
        for (ServerStatus status : survey.statuses()) {
            BackupReadiness backup = status.backup();
            if (backup == null || status.readReplica()) {
                continue;
            }
            if (!backup.problem().isEmpty()) {
                problems.add(status.node() + " " + backup.problem());
            } else if (scheduled && !backup.scheduled()) {
                problems.add(status.node() + (backup.disabled() ? " sets embedded = false" : " has no schedule"));
            }
        }
        return problems.stream().sorted().toList();
    }

    private List<Observation> backup() {
        List<String> unready = unreadyForBackups();
        return unready.isEmpty()
                ? List.of(savedSnapshots())
                : List.of(
                        savedSnapshots(),
                        Problem.BACKUP_SERVER_UNREADY.observed(
                                "Not every server could save snapshots as the leader: " + String.join("; ", unready)));
    }

    private Observation savedSnapshots() {
        if (backups.stream().allMatch(report -> report.statuses().isEmpty())) {
            return Problem.NO_BACKUP.observed("No snapshots are scheduled");
        }
        List<String> overdue = new ArrayList<>();
        for (BackupReport report : backups) {
            for (BackupStatus status : report.statuses()) {
                Instant last = status.lastSuccess();
                if (last == null || Duration.between(last, now).dividedBy(2).compareTo(report.interval()) > 0) {
                    overdue.add(status.destination()
                            + (last == null ? " has no snapshot" : " has no snapshot since " + last)
                            + (status.lastError().isEmpty() ? "" : " (" + status.lastError() + ")"));
                }
            }
        }
        return overdue.isEmpty()
                ? Observation.ok("backup", "Every destination has a recent snapshot")
                : Problem.BACKUP_OVERDUE.observed("Snapshots are overdue: " + String.join("; ", overdue));
    }
}
