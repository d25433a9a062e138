package dev.praetor.server.recovery;

import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The checks of {@code doctor} that concern the servers. Pure.
 *
 * @param local this server's Raft state
 * @param survey includes this server
 * @param names resolves node IDs to names
 */
record ServerChecks(
        RaftPosition local, StatusSurvey survey, List<BackupReport> backups, UnaryOperator<String> names, Instant now) {
    private static final long MAX_CLOCK_SKEW_MILLIS = 1000;
    private static final String RECOVER =
            "Start the failed servers; if they are gone for good, run: praetor operator raft recover";

    List<Finding> findings() {
        List<DiskUsage> disks = survey.statuses().stream()
                .map(status -> new DiskUsage(status.node(), status.diskFree(), status.diskTotal()))
                .toList();
        return List.of(leader(), quorum(), versions(), clock(), DiskUsage.check(disks), backup());
    }

    private Finding leader() {
        Set<String> responding = survey.responding(local.cluster());
        // A follower remembers a leader that has just stopped, and a leader takes a moment to notice its loss of
        // quorum.
        if (responding.contains(local.leader()) && tolerance() >= 0) {
            return Finding.ok("leader", "The leader is " + names.apply(local.leader()));
        }
        if (local.voters().isEmpty()) {
            return Finding.fail(
                    "leader",
                    "There is no leader: this server has not joined a cluster",
                    "Check retry_join and bootstrap_expect, and start the missing servers");
        }
        return tolerance() < 0
                ? Finding.fail("leader", "There is no leader: quorum is lost", RECOVER)
                : Finding.fail(
                        "leader",
                        "There is no leader, although a majority of the voters responds",
                        "Follow the election with: praetor monitor");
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

    private Finding quorum() {
        List<String> silent = silentVoters();
        int voters = local.voters().size();
        String state = (voters - silent.size()) + " of " + voters + " voters respond"
                + (silent.isEmpty() ? "" : " (not " + String.join(", ", silent) + ")");
        int tolerance = tolerance();
        if (tolerance > 0) {
            return Finding.ok("quorum", state + "; " + tolerance + " more can fail");
        }
        if (silent.isEmpty()) {
            return Finding.warn(
                    "quorum",
                    state + "; the cluster tolerates no failure",
                    "Run at least three servers; add one with: praetor join-token create -server");
        }
        return tolerance < 0
                ? Finding.warn("quorum", state + "; quorum is lost", RECOVER)
                : Finding.warn(
                        "quorum",
                        state + "; the cluster tolerates no further failure",
                        "Start or replace the failed servers; see: praetor operator autopilot state");
    }

    private Finding versions() {
        Map<String, Set<String>> nodes = new TreeMap<>();
        survey.statuses()
                .forEach(status -> nodes.computeIfAbsent(status.version(), _ -> new TreeSet<>())
                        .add(status.node()));
        survey.outdated()
                .forEach(id -> nodes.computeIfAbsent("an earlier release", _ -> new TreeSet<>())
                        .add(names.apply(id)));
        if (nodes.size() <= 1) {
            return Finding.ok("versions", "All responding servers run " + String.join("", nodes.keySet()));
        }
        String list = nodes.entrySet().stream()
                .map(version -> version.getKey() + " on " + String.join(", ", version.getValue()))
                .collect(Collectors.joining("; "));
        return Finding.warn(
                "versions",
                "The servers run different versions: " + list,
                "Finish the upgrade one server at a time; check each with: praetor version");
    }

    /** A server read its clock at some time during the request, so only the skew beyond that time is certain. */
    private Finding clock() {
        for (StatusSurvey.Report ahead : survey.reports()) {
            for (StatusSurvey.Report behind : survey.reports()) {
                long skew = (ahead.status().wallMillis() - ahead.receivedMillis())
                        - (behind.status().wallMillis() - behind.sentMillis());
                if (skew >= MAX_CLOCK_SKEW_MILLIS) {
                    return Finding.warn(
                            "clock",
                            "The clock of " + ahead.status().node() + " is " + skew + " ms ahead of that of "
                                    + behind.status().node(),
                            "Synchronize the clocks, for example with: timedatectl set-ntp true");
                }
            }
        }
        return Finding.ok("clock", "The clocks of the responding servers are less than 1 s apart");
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

    private Finding backup() {
        Finding saved = savedSnapshots();
        List<String> unready = unreadyForBackups();
        return unready.isEmpty()
                ? saved
                : Finding.warn(
                        "backup",
                        saved.message() + "; " + String.join("; ", unready),
                        "Remove embedded = false from these servers, and give the snapshot_agent block a destination"
                                + " outside data_dir that all of them can write to");
    }

    private Finding savedSnapshots() {
        if (backups.stream().allMatch(report -> report.statuses().isEmpty())) {
            return Finding.warn(
                    "backup",
                    "No snapshots are scheduled",
                    "Set snapshot_agent { embedded = true } and a destination on a server");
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
                ? Finding.ok("backup", "Every destination has a recent snapshot")
                : Finding.warn(
                        "backup",
                        "Snapshots are overdue: " + String.join("; ", overdue),
                        "Check snapshot_agent.backup_destinations; meanwhile run: praetor snapshot save backup.snap");
    }
}
