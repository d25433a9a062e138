package dev.praetor.server.recovery;

import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.feature.OldestRelease;
import dev.praetor.model.recovery.Election;
import dev.praetor.model.recovery.LostServer;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.VoterState;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.clustersettings.BackupRecipients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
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
 * @param oldMembers the live members that are older than the {@link OldestRelease}
 */
record ServerChecks(
        RaftPosition local,
        StatusSurvey survey,
        List<BackupReport> backups,
        BackupRecipients recipients,
        UnaryOperator<String> names,
        boolean superseded,
        List<String> oldMembers,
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
            return commits();
        }
        if (local.voters().isEmpty()) {
            return notJoined();
        }
        Election election = survey.election(local.cluster());
        boolean electable = election.upgraded().canSucceed();
        String lost =
                "There is no leader: quorum is lost" + (electable ? "" : "; " + describeVoters() + describeStalemate());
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
            String responds = "There is no leader, although a majority of the voters responds" + describeImpaired();
            if (election.canSucceed()) {
                return Problem.NO_LEADER.observed(responds);
            }
            if (electable) {
                return Problem.NO_LEADER.observed(
                        responds + "; a membership change was interrupted, and 0.9.0 denies the only candidates",
                        election.strict().stream().map(names).sorted().toList());
            }
            return tolerance() >= 0 && tolerance(VoterState::storesEntries) < 0
                    ? Problem.NO_LEADER.observed(responds, votersIn(VoterState.FAILING))
                    : Problem.RECOVERY_BLOCKED.observed(lost + ". " + conflict.getMessage(), silentVoters());
        }
    }

    /** Only a server with data can tell whether quorum is lost, or lead a recovery. */
    private Observation notJoined() {
        List<String> withData = survey.statuses().stream()
                .filter(status -> !status.raft().voters().isEmpty())
                .map(ServerStatus::node)
                .sorted()
                .toList();
        return Problem.NOT_JOINED.observed(
                withData.isEmpty()
                        ? "There is no leader: this server has not joined a cluster"
                        : "No leader is known: this server has no Raft data, unlike " + String.join(", ", withData),
                withData);
    }

    /** A leader stays in office on heartbeats alone, which even a server that stores nothing acknowledges. */
    private Observation commits() {
        String leader = names.apply(local.leader());
        String failure = "The leader " + leader + " cannot commit writes: ";
        if (tolerance(VoterState::storesEntries) < 0) {
            return Problem.LEADER_CANNOT_COMMIT.observed(
                    failure + describeVoters(),
                    Stream.concat(silentVoters().stream(), votersIn(VoterState.FAILING).stream())
                            .sorted()
                            .toList());
        }
        boolean stuck = survey.statuses().stream()
                .filter(status -> status.id().equals(local.leader()))
                .map(ServerStatus::storage)
                .anyMatch(storage -> storage != null && storage.commitStuck());
        return stuck
                ? Problem.LEADER_CANNOT_COMMIT.observed(failure + "its entries reach no quorum; " + describeVoters())
                : Observation.ok("leader", "The leader is " + leader);
    }

    /** Explains why there is no election although enough voters seem to respond. */
    private String describeStalemate() {
        if (tolerance(VoterState::storesEntries) < 0) {
            return "";
        }
        boolean emptied = survey.statuses().stream()
                .anyMatch(status ->
                        voters().contains(status.id()) && status.raft().voters().isEmpty());
        return ", but none can win an election, because a voter has "
                + (emptied ? "no data" : "missed a membership change");
    }

    /** Without a leader, this server's configuration may be outdated, or ahead of every candidate's. */
    private RaftPosition configuration() {
        return survey.responding(local.cluster()).contains(local.leader())
                ? local
                : RecoveryPlanner.decisive(local.cluster(), survey, local);
    }

    /** Includes the previous voters during a membership change, which still needs them. */
    private List<String> voters() {
        return configuration().allVoters();
    }

    private List<String> silentVoters() {
        Set<String> responding = survey.responding(local.cluster());
        return voters().stream()
                .filter(id -> !responding.contains(id))
                .map(names)
                .sorted()
                .toList();
    }

    /** Returns how many more voters can stop responding; negative if too few respond. */
    private int tolerance() {
        return tolerance(_ -> true);
    }

    private int tolerance(Predicate<VoterState> counted) {
        return configuration().quorum().tolerance(survey.responding(local.cluster(), counted));
    }

    private String describeVoters() {
        List<String> silent = silentVoters();
        int voters = voters().size();
        return (voters - silent.size()) + " of " + voters + " voters respond"
                + (silent.isEmpty() ? "" : " (not " + String.join(", ", silent) + ")") + describeImpaired();
    }

    private String describeImpaired() {
        List<String> failing = votersIn(VoterState.FAILING);
        List<String> slow = votersIn(VoterState.SLOW);
        return (failing.isEmpty() ? "" : ", but " + String.join(", ", failing) + " cannot store writes")
                + (slow.isEmpty()
                        ? ""
                        : "; disk syncs on " + String.join(", ", slow) + " are too slow for an election");
    }

    private List<String> votersIn(VoterState state) {
        return survey.statuses().stream()
                .filter(status -> voters().contains(status.id()) && VoterState.of(status.storage()) == state)
                .map(ServerStatus::node)
                .sorted()
                .toList();
    }

    private @Nullable Observation quorum() {
        List<String> silent = silentVoters();
        String state = describeVoters();
        int tolerance = tolerance(VoterState::storesEntries);
        if (tolerance > 0) {
            return Observation.ok("quorum", state + "; " + tolerance + " more can fail");
        }
        if (silent.isEmpty() && !votersIn(VoterState.FAILING).isEmpty()) {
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
        List<String> tooOld = Stream.concat(
                        survey.statuses().stream()
                                .filter(status -> OldestRelease.excludes(status.version()))
                                .map(ServerStatus::node),
                        oldMembers.stream())
                .distinct()
                .sorted()
                .toList();
        if (!tooOld.isEmpty()) {
            return Problem.VERSIONS_DIFFER.observed(
                    "Some agents run a release before " + OldestRelease.VERSION + ", which does not work with this one",
                    tooOld);
        }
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
        List<Observation> found = new ArrayList<>(List.of(savedSnapshots()));
        List<String> unready = unreadyForBackups();
        if (!unready.isEmpty()) {
            found.add(Problem.BACKUP_SERVER_UNREADY.observed(
                    "Not every server could save snapshots as the leader: " + String.join("; ", unready),
                    survey.statuses().stream()
                            .filter(status ->
                                    status.backup() != null && status.backup().disabled() && !status.readReplica())
                            .map(ServerStatus::node)
                            .sorted()
                            .toList()));
        }
        if (!recipients.keys().isEmpty() && !recipients.listed()) {
            found.add(Problem.BACKUP_KEYS_UNLISTED.observed(
                    "No server's files have the recipients that snapshots are encrypted to: " + recipients.describe()));
        }
        return found;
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
                ? Observation.ok(
                        "backup",
                        "Every destination has a recent snapshot"
                                + (recipients.keys().isEmpty()
                                        ? ""
                                        : ". The servers encrypt to " + recipients.describe()))
                : Problem.BACKUP_OVERDUE.observed("Snapshots are overdue: " + String.join("; ", overdue));
    }
}
