package dev.praetor.server.endpoint.candidate;

import static dev.praetor.server.endpoint.candidate.CanaryCluster.AS_ROOT;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.CHANGE;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.ID;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.ROOT;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.STORED;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.TRIED;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.request;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateUpdate;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.IndexedReports;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.ReportListRequestBuilder;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.CandidateMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigReportMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.TestServer.Call;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.report.ReportStateModule;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who reads a candidate, and how it ends. */
class CandidateTest {

    private final CanaryCluster cluster = new CanaryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void wakesOnlyItsCanariesAmongAThousandFollowers() {
        List<Call<IndexedDirEntries>> others = new ArrayList<>();
        for (int number = 2; number <= 1_000; number++) {
            cluster.follow("e" + number, "edge/");
            others.add(cluster.watch("e" + number));
        }
        Call<IndexedDirEntries> plain = cluster.watch("");
        Call<IndexedDirEntries> canary = cluster.watch("E1");
        long before = cluster.read("e2").value().meta().index();

        long started = cluster.start(CHANGE).value().createIndex();
        assertThat(text(canary)).isEqualTo(TRIED);
        assertThat(canary.value().meta().index()).isEqualTo(started).isGreaterThan(before);
        assertThat(text(cluster.read("e2"))).isEqualTo(STORED);
        assertThat(text(cluster.read("unregistered"))).isEqualTo(STORED);
        assertThat(text(cluster.read(""))).isEqualTo(": edge/a=1 edge/b=1");

        canary = cluster.watch("e1");
        cluster.renew().value();
        assertThat(canary.isDone()).isFalse();
        cluster.cancel(ID);
        assertThat(text(canary)).isEqualTo(STORED);
        assertThat(others).noneMatch(Call::isDone);
        assertThat(plain.isDone()).isFalse();
        assertThat(cluster.read("e2").value().meta().index()).isEqualTo(before);

        cluster.write("set", "edge/a", "9");
        assertThat(others.stream().map(read -> read.response().encodings()).distinct())
                .as("one shared result")
                .hasSize(1)
                .doesNotContain(Encodings.NONE);
    }

    @Test
    void storingGoesFromTheCandidateToTheSameValuesAtOneIndex() {
        assertThat(cluster.start(CHANGE).value())
                .as("a repeat")
                .isEqualTo(cluster.start(CHANGE).value());
        Call<IndexedDirEntries> canary = cluster.watch("e1");
        Call<IndexedDirEntries> other = cluster.watch("e2");
        assertThat(cluster.store(request(ID, "edge", List.of(), "edge/a=9", "edge/b", "edge/c=3"))
                        .error())
                .contains("has other changes");

        long index = cluster.store(CHANGE).response().writeIndex();

        assertThat(List.of(canary, other)).allSatisfy(read -> {
            assertThat(text(read)).isEqualTo("none: edge/a=2 edge/c=3");
            assertThat(read.value().meta().index()).isEqualTo(index);
        });
        assertThat(cluster.cancel(ID))
                .extracting(Candidate::state, Candidate::modifyIndex)
                .containsExactly(Candidate.STORED, index);
    }

    @Test
    void storeWaitsForACancellationInFlight() {
        cluster.start(CHANGE).value();
        List<Call<Boolean>> store = new ArrayList<>();
        cluster.leader().withoutInterruption(() -> {
            cluster.leader().start(CandidateMethods.UPDATE, new CandidateUpdate("", ID, true, "", AS_ROOT));
            store.add(cluster.store(CHANGE));
        });
        assertThat(store.getFirst().error()).contains("it was canceled");
        assertThat(text(cluster.read("e2"))).isEqualTo(STORED);
    }

    private void assertEnds(String state, Runnable cause) {
        long started = cluster.start(CHANGE).value().createIndex();
        Call<IndexedDirEntries> canary = cluster.watch("e1");
        cause.run();
        assertThat(canary.value().candidate()).isEqualTo(Candidate.NONE);
        assertThat(canary.value().meta().index()).isGreaterThan(started);
        assertThat(cluster.renew().error()).contains("ended at index");
        assertThat(cluster.store(CHANGE).error()).contains(" 409 ");
        assertThat(cluster.cancel(ID).state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({
        "set, edge/a, 9",
        "set, edge/a, 1",
        "cas, edge/c, 3",
        "delete, edge/b, ''",
        "delete, edge/c, ''",
        "delete-cas, edge/c, ''",
        "delete-tree, edge/c, ''",
        "delete-tree, '', ''"
    })
    void writeToAChangedKeyEndsIt(String operation, String key, String value) {
        assertEnds(Candidate.WRITTEN, () -> cluster.write(operation, key, value));
    }

    @ParameterizedTest
    @CsvSource({"edge/a=9, edge/b", "edge/a=2, edge/b=9"})
    void anotherSyncOfTheSameKeysIsNotItsStore(String first, String second) {
        assertEnds(
                Candidate.WRITTEN,
                () -> cluster.leader()
                        .call(
                                KvMethods.SYNC,
                                request(ID, "edge", List.of(), first, second, "edge/c=3")
                                        .sync()));
    }

    @Test
    void lockEndsIt() {
        String session = cluster.call(SessionMethods.APPLY, "'Op': 'create', 'Session': {'Node': 'n'}");
        assertEnds(
                Candidate.WRITTEN,
                () -> cluster.call(
                        KvMethods.APPLY, "'Op': 'lock', 'DirEnt': {'Key': 'edge/a', 'Session': '" + session + "'}"));
    }

    @Test
    void keyExpiryEndsIt() {
        cluster.call(KvMethods.SET_EXPIRING, "'DirEnt': {'Key': 'edge/a'}, 'TTL': 1000000000");
        assertEnds(Candidate.WRITTEN, () -> cluster.advance(2));
    }

    @Test
    void replacedCanaryEndsIt() {
        assertEnds(
                Candidate.CANARY_LEFT, () -> cluster.call(CatalogMethods.DEREGISTER, "'Node': 'n', 'ServiceID': 'e1'"));
        cluster.follow("e1", "edge/");
        assertThat(text(cluster.read("e1"))).isEqualTo(STORED);
        assertThat(cluster.start(CHANGE).error()).contains("was used before");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", Candidate.NONE})
    void canaryThatReturnsToTheStoredVersionEndsIt(String reported) {
        assertEnds(Candidate.CANARY_LEFT, () -> {
            cluster.report("e1", "edge/", "applied", ID);
            cluster.report("e1", "edge/", "applied", reported);
        });
    }

    @Test
    void survivesOtherWritesAndFailedOnes() {
        cluster.start(CHANGE).value();
        cluster.write("cas", "edge/a", "9");
        cluster.call(
                TxnMethods.APPLY,
                "'Ops': [{'KV': {'Verb': 'set', 'DirEnt': {'Key': 'edge/a'}}}, {'KV': {'Verb': 'get', 'DirEnt':"
                        + " {'Key': 'absent'}}}]");
        cluster.report("e2", "edge/", "applied", ID);
        cluster.report("e2", "edge/", "applied", Candidate.NONE);
        cluster.call(CatalogMethods.DEREGISTER, "'Node': 'n', 'ServiceID': 'e2'");
        cluster.write("set", "edge/d", "4");

        assertThat(text(cluster.read("e1"))).isEqualTo(TRIED + " edge/d=4");
        assertThat(text(cluster.read("e1", "edge/c", ROOT, 0))).isEqualTo(ID + ": edge/c=3");
        assertThat(text(cluster.read("e1", "edge/d", ROOT, 0))).isEqualTo("none: edge/d=4");
    }

    @Test
    void expiresWithoutRenewalsAndIsReapedWithoutLoweringTheIndex() {
        cluster.start(CHANGE).value();
        for (int round = 0; round < 3; round++) {
            cluster.renew().value();
            Call<IndexedDirEntries> canary = cluster.watch("e1");
            cluster.advance(4);
            assertThat(text(canary)).isEqualTo(TRIED);
            cluster.advance(10);
        }
        cluster.advance(2);
        assertThat(text(cluster.read("e1"))).isEqualTo(STORED);
        assertThat(cluster.store(CHANGE).error()).contains("not renewed for 15 seconds");

        long ended = cluster.cancel(ID).modifyIndex();
        for (int minute = 0; minute < 20; minute++) {
            // Keeps the shared result cached.
            cluster.watch("e2");
            cluster.advance(60);
        }
        assertThat(Candidates.all(cluster.state())).isEmpty();
        assertThat(cluster.read("e1").value().meta().index()).isGreaterThanOrEqualTo(ended);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newLeaderWaitsBrieflyForTheJob(boolean jobRuns) {
        cluster.start(CHANGE).value();
        TestServer first = cluster.leader();
        cluster.advance(13);
        cluster.servers.consensus.isolate(List.of(TestServer.ID));
        cluster.advance(4);
        assertThat(cluster.leader()).isNotSameAs(first);
        if (jobRuns) {
            cluster.renew().value();
        }
        cluster.advance(5);

        assertThat(text(cluster.read("e1"))).isEqualTo(jobRuns ? TRIED : STORED);
        assertThat(cluster.store(CHANGE).failed()).isEqualTo(!jobRuns);
    }

    @Test
    void isInRaftSnapshotsButNotInHistoryOrBackups() throws IOException {
        long started = cluster.start(request(ID, "edge", List.of("e1"), "edge/a=untried"))
                .value()
                .createIndex();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InternalSnapshot.write(cluster.state(), out);
        assertThat(Candidates.active(
                        InternalSnapshot.read(StateModules.SCHEMA, new ByteArrayInputStream(out.toByteArray()))))
                .hasSize(1)
                .isEqualTo(Candidates.active(cluster.state()));

        assertThat(cluster.call(HistoryMethods.LIST, "'Limit': 9, 'Since': '" + (started - 1) + "'")
                        .records())
                .isEmpty();
        out.reset();
        StateStreamWriter.write(cluster.state(), out);
        assertThat(out.toString(StandardCharsets.ISO_8859_1)).contains("edge/a").doesNotContain("untried", ID);

        Call<IndexedDirEntries> canary = cluster.watch("e1");
        TestRestores.restoreCurrentState(cluster.leader());
        assertThat(text(canary)).isEqualTo(STORED);
        assertThat(canary.value().meta().index()).isGreaterThan(started);
        assertThat(cluster.renew().error()).contains("snapshot restore");
    }

    @Test
    void readingNeedsPermissionOnTheKeys() {
        String rules = "key_prefix \"edge/\" { policy = \"read\" } key \"edge/c\" { policy = \"deny\" }";
        cluster.leader()
                .call(
                        AclMethods.POLICY_SET,
                        new ACLPolicySetRequest(
                                new ACLPolicyBuilder().name("p").rules(rules).build(), "", AS_ROOT));
        String token = cluster.call(AclMethods.TOKEN_SET, "'ACLToken': {'Policies': [{'Name': 'p'}]}")
                .secretId();
        cluster.start(CHANGE).value();

        Call<IndexedDirEntries> read = cluster.read("e1", "edge/", token, 0);
        assertThat(text(read)).isEqualTo(ID + ": edge/a=2");
        assertThat(read.value().meta().resultsFilteredByAcls()).isTrue();
        assertThat(text(cluster.read("e1", "edge/", "", 0))).isEqualTo(":");
    }

    @Test
    void reportsOnACandidateAreKeptApartAndRepeatedWhileItIsActive() {
        Call<IndexedReports> listed = cluster.leader()
                .start(
                        ConfigReportMethods.LIST,
                        new ReportListRequestBuilder()
                                .options(new QueryOptionsBuilder()
                                        .token(ROOT)
                                        .minQueryIndex(cluster.state().index())
                                        .build())
                                .build());
        cluster.start(CHANGE).value();
        assertThat(listed.value().reports()).extracting(InstanceReport::pending).containsExactly(true, false);

        InstanceReport first = cluster.report("e1", "edge/", "rejected", ID);
        assertThat(first.pending()).isFalse();
        assertThat(cluster.reports("'OnlyRejected': true")).isEmpty();
        assertThat(ReportStateModule.rejectingInstances(cluster.state())).isEmpty();
        ReportWrite repeat = new ReportWrite(
                "", new ConfigReport("n", "e1", "edge/", first.index(), "rejected", "", ID), false, AS_ROOT);
        assertThat(cluster.leader().call(ConfigReportMethods.APPLY, repeat)).isEqualTo(ReportWrite.WRITTEN);

        cluster.cancel(ID);
        assertThat(cluster.leader().call(ConfigReportMethods.APPLY, repeat)).isEqualTo(ReportWrite.UNCHANGED);
        assertThat(cluster.reports("'ServiceID': 'e1'").getFirst().pending()).isTrue();
        assertThat(cluster.report("e1", "edge/", "rejected", Candidate.NONE).pending())
                .isFalse();
    }

    @Test
    void rejectionSaysWhereItsRunBegan() {
        for (int run = 0; run < 2; run++) {
            InstanceReport accepted = cluster.report("e1", "edge/", "applied", "");
            assertThat(accepted.rejectedSince()).isZero();
            cluster.write("set", "edge/a", "bad" + run);
            long first = cluster.report("e1", "edge/", "rejected", "").index();
            cluster.report("e1", "edge/", "applied", ID);
            cluster.write("set", "edge/b", "unrelated" + run);

            assertThat(cluster.report("e1", "edge/", "rejected", ""))
                    .extracting(InstanceReport::acceptedIndex, InstanceReport::rejectedSince)
                    .containsExactly(accepted.index(), first);
        }
    }
}
