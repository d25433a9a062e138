package dev.praetor.server.recovery;

import static dev.praetor.server.recovery.Surveys.CLUSTER;
import static dev.praetor.server.recovery.Surveys.following;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.doctor.Advice;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.doctor.Situation;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.server.StorageReports;
import dev.praetor.server.clustersettings.BackupRecipients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerChecksTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);
    private static final RaftPosition POSITION = following("a", CLUSTER, "abc");

    private final Surveys survey = new Surveys().add("a", POSITION);
    private final List<BackupReport> backups = new ArrayList<>();
    private final List<String> oldMembers = new ArrayList<>();

    private List<Observation> observe(RaftPosition position, boolean superseded) {
        return new ServerChecks(
                        position,
                        survey.build(),
                        backups,
                        BackupRecipients.NONE,
                        name -> name,
                        superseded,
                        oldMembers,
                        NOW)
                .findings();
    }

    private String level(String id) {
        return observe(POSITION, false).stream()
                .filter(each -> each.id().equals(id))
                .map(Observation::level)
                .max(Comparator.comparingInt(Finding::severity))
                .orElseThrow();
    }

    private void report(String version, long wallMillis, long roundTripMillis, long freePercent) {
        survey.reports.add(new StatusSurvey.Report(
                new ServerStatus("b", "b", false, POSITION, version, wallMillis, freePercent, 100, 0, 0, null, 0, null),
                0,
                roundTripMillis));
    }

    @Test
    void countsTheVotersThatRespond() {
        assertThat(List.of(level("leader"), level("quorum"))).containsExactly("fail", "warn");
        survey.add("b", POSITION);
        assertThat(List.of(level("leader"), level("quorum"))).containsExactly("ok", "warn");
        survey.add("c", POSITION);
        assertThat(List.of(level("leader"), level("quorum"))).containsExactly("ok", "ok");
    }

    @Test
    void failsUntilAQuorumStoresTheLeadersEntries() {
        survey.add("b", POSITION, StorageReports.CATCHING_UP);
        assertThat(observe(POSITION, false).getFirst())
                .isEqualTo(Problem.LEADER_CANNOT_COMMIT.observed(
                        "The leader a cannot commit writes: 2 of 3 voters respond (not c), but b cannot store writes",
                        "b",
                        "c"));
        survey.add("c", POSITION, StorageReports.SLOW);
        assertThat(level("leader")).isEqualTo("ok");
    }

    @Test
    void failsIfTheCommitIndexIsStuckAlthoughEveryDiskWorks() {
        survey.add("b", POSITION, StorageReports.COMMIT_STUCK).add("c", POSITION);
        assertThat(observe(following("b", CLUSTER, "abc"), false).getFirst().problem())
                .isEqualTo(Problem.LEADER_CANNOT_COMMIT);
    }

    private String leaderFix(RaftPosition position) {
        List<Observation> leader = List.of(observe(position, false).getFirst());
        return new Advice(Situation.of(Set.of(Situation.Fact.SERVER), leader, List.of()))
                .findings(leader)
                .getFirst()
                .fix();
    }

    @Test
    void advisesWaitingOnlyForAnElectionThatCanSucceed() {
        RaftPosition removed = Surveys.position(1, 6, "b", "", "");
        survey.reports.clear();
        survey.add("a", removed).add("b", Surveys.position(1, 5, "b", "ab", ""));
        assertThat(leaderFix(removed)).startsWith("Wait for the election");
        survey.setVersion("a", "0.9.0 (commit 1c43a8ee)");
        assertThat(leaderFix(removed)).startsWith("The election needs a:");

        RaftPosition stable = Surveys.position(1, 6, "ab", "", "");
        survey.reports.clear();
        survey.add("a", stable).add("b", stable, StorageReports.STALLED);
        assertThat(leaderFix(stable)).startsWith("The election needs b:");

        survey.reports.removeLast();
        survey.add("b", Surveys.position(0, 0, "", "", ""));
        assertThat(leaderFix(stable)).endsWith("praetor operator raft recover");
        assertThat(observe(stable, false).getFirst().message())
                .endsWith("2 of 2 voters respond, but none can win an election, because a voter has no data");
    }

    @Test
    void countsTheVotersOfTheBestCandidate() {
        RaftPosition outdated = Surveys.position(1, 2, "abc", "", "");
        survey.reports.clear();
        survey.add("c", outdated).add("d", Surveys.position(1, 9, "abcde", "abcd", ""));
        assertThat(observe(outdated, false).getFirst())
                .isEqualTo(Problem.QUORUM_LOST.observed(
                        "There is no leader: quorum is lost; 2 of 5 voters respond (not a, b, e)", "a", "b", "e"));

        survey.add("b", outdated);
        assertThat(observe(outdated, false).getFirst().problem()).isEqualTo(Problem.NO_LEADER);
    }

    @Test
    void blamesAMissedMembershipChangeIfEveryVoterHasData() {
        RaftPosition outdated = Surveys.position(1, 2, "abc", "", "");
        survey.reports.clear();
        survey.add("c", outdated).add("a", Surveys.position(1, 9, "bcd", "", ""));
        assertThat(observe(outdated, false).getFirst())
                .isEqualTo(Problem.QUORUM_LOST.observed(
                        "There is no leader: quorum is lost; 2 of 3 voters respond (not b), but none can win an"
                                + " election, because a voter has missed a membership change",
                        "b",
                        "d"));
    }

    @Test
    void doesNotSayToStartServersThatAreRunning() {
        RaftPosition leaderless = following("", CLUSTER, "ab");
        survey.reports.clear();
        survey.add("a", leaderless).add("b", leaderless, StorageReports.WAITING);
        List<Observation> all = new ArrayList<>(StorageCheck.of(survey.build().statuses()));
        all.addAll(observe(leaderless, false));
        assertThat(new Advice(Situation.of(Set.of(Situation.Fact.SERVER), all, List.of())).findings(all))
                .filteredOn(finding -> finding.level().equals("fail"))
                .extracting(Finding::fix)
                .satisfiesExactly(
                        disk -> assertThat(disk).startsWith("The repair of b starts once"),
                        leader -> assertThat(leader).doesNotContain("start").endsWith("praetor operator raft recover"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bc", "b", "abc"})
    void suggestsCancelingARequestedRepairInsteadOfARecovery(String requested) {
        RaftPosition leaderless = following("", CLUSTER, "abc");
        StorageReport waiting =
                new StorageReport(false, 0, true, false, "an operator requests a repair", List.of(), "", false, false);
        survey.reports.clear();
        if (!requested.contains("a")) {
            survey.add("a", leaderless);
        }
        requested.chars().forEach(name -> survey.add(Character.toString(name), leaderless, waiting));
        List<Observation> all = new ArrayList<>(StorageCheck.of(survey.build().statuses()));
        all.addAll(observe(leaderless, false));

        assertThat(new Advice(Situation.of(Set.of(Situation.Fact.SERVER), all, List.of())).findings(all))
                .filteredOn(finding -> finding.level().equals("fail"))
                .extracting(Finding::fix)
                .satisfiesExactly(
                        disk -> assertThat(disk).contains("Stop " + requested.charAt(0), "raft repair -keep-data"),
                        leader -> assertThat(leader)
                                .contains("cancel a requested repair")
                                .doesNotContain("recover"));
    }

    @Test
    void suggestsARecoveryOnlyIfOneCanStart() {
        assertThat(observe(POSITION, false).getFirst().problem()).isEqualTo(Problem.QUORUM_LOST);
        assertThat(observe(POSITION, true).getFirst().problem()).isEqualTo(Problem.RECOVERY_BLOCKED);
    }

    @Test
    void aSlowResponseIsNotClockSkew() {
        report("1.0", 1_900, 1_000, 5);
        assertThat(List.of(level("clock"), level("versions"), level("disk"))).containsOnly("ok");
        report("1.1", -1_000, 5, 4);
        assertThat(List.of(level("clock"), level("versions"), level("disk"))).containsExactly("warn", "warn", "fail");
    }

    /** Upgrading the next server instead would cost the old ones their quorum. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0.8.0 (commit 107be3b) | The agents b are too old. Upgrade to 0.9.0 first
        0.9.0 (commit 1c43a8e) | Finish the upgrade one server at a time
        """)
    void doesNotAdviseContinuingAnUpgradeThatSkipsARelease(String version, String fix) {
        report(version, 0, 0, 50);

        assertThat(new Advice(new Situation(Set.of(Situation.Fact.SERVER), Set.of()))
                        .findings(observe(POSITION, false)))
                .filteredOn(finding -> finding.id().equals("versions"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).startsWith(fix));
    }

    @Test
    void warnsAboutAClientAgentThatIsTooOld() {
        assertThat(level("versions")).isEqualTo("ok");
        oldMembers.add("c1");

        assertThat(level("versions")).isEqualTo("warn");
    }

    @Test
    void namesTheServersThatCouldNotContinueTheSchedule() {
        backups.add(new BackupReport("", Duration.ofSeconds(60), List.of(new BackupStatus("/a", NOW, ""))));
        reportBackup("b", false, new BackupReadiness(false, false, true, ""));
        reportBackup("replica", true, new BackupReadiness(false, true, false, ""));
        assertThat(level("backup")).isEqualTo("ok");

        reportBackup("c", false, new BackupReadiness(false, false, false, ""));
        reportBackup("d", false, new BackupReadiness(false, true, false, ""));
        reportBackup("e", false, new BackupReadiness(true, false, true, "cannot write"));

        assertThat(level("backup")).isEqualTo("warn");
        assertThat(observe(POSITION, false))
                .extracting(Observation::message)
                .contains("Not every server could save snapshots as the leader: c has no schedule; d sets embedded ="
                        + " false; e cannot write");
    }

    private void reportBackup(String node, boolean readReplica, BackupReadiness backup) {
        survey.reports.add(new StatusSurvey.Report(
                new ServerStatus(node, node, readReplica, POSITION, "1.0", 0, 50, 100, 0, 0, backup, 0, null), 0, 0));
    }

    @Test
    void everyDestinationNeedsASnapshotWithinTwoIntervals() {
        assertThat(level("backup")).isEqualTo("warn");
        backups.add(new BackupReport(
                "", Duration.ofSeconds(60), List.of(new BackupStatus("/a", NOW.minusSeconds(120), ""))));
        assertThat(level("backup")).isEqualTo("ok");
        backups.add(new BackupReport(
                "x", Duration.ofSeconds(60), List.of(new BackupStatus("/b", NOW.minusSeconds(121), ""))));
        assertThat(level("backup")).isEqualTo("warn");
    }

    @Test
    void sendsTheOperatorFromAnEmptiedVoterToTheServersWithData() {
        RaftPosition emptied = Surveys.position(0, 0, "", "", "");
        survey.reports.clear();
        survey.add("b", emptied).add("c", emptied);
        assertThat(leaderFix(emptied)).startsWith("Start the missing servers");

        survey.add("a", Surveys.position(1, 6, "ab", "", ""));
        assertThat(observe(emptied, false).getFirst().message()).endsWith("this server has no Raft data, unlike a");
        assertThat(leaderFix(emptied)).startsWith("Keep the data directory on a, and repeat this check there");
    }
}
