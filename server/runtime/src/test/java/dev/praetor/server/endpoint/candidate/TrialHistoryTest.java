package dev.praetor.server.endpoint.candidate;

import static dev.praetor.server.endpoint.candidate.CanaryCluster.AS_ROOT;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.CHANGE;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.ID;
import static dev.praetor.server.endpoint.candidate.CanaryCluster.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.CandidateUpdate;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.HistoryRecordCodec;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.history.TrialSummary;
import dev.praetor.protocol.CandidateMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HistoryMethods;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialHistoryTest {

    private static final List<String> E1 = List.of("e1");

    private final CanaryCluster cluster = new CanaryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private List<HistoryRecord> list(String fields) {
        return Objects.requireNonNullElse(
                cluster.call(HistoryMethods.LIST, "'Limit': 100, " + fields).records(), List.of());
    }

    private List<HistoryRecord> trials() {
        return list("'Kinds': ['trial'], 'Trials': true");
    }

    private void cancel(String reason) {
        cluster.leader().call(CandidateMethods.UPDATE, new CandidateUpdate("", ID, true, reason, AS_ROOT));
    }

    @ParameterizedTest
    @CsvSource({
        "stored, sync, '', stored",
        "written, request, '', canceled: one of its keys was written",
        "canary-left, request, '', 'failed: a canary deregistered, restarted or stopped using the change'",
        "expired, cluster, '', abandoned: the job stopped renewing it",
        "canceled, request, '', canceled",
        "canceled, request, rejected, failed: a canary rejected the change"
    })
    void recordsOneStartAndOneEnd(String state, String cause, String reason, String outcome) {
        cluster.start(CHANGE).value();
        cluster.advance(1);
        cluster.renew().value();
        switch (state) {
            case "stored" -> cluster.store(CHANGE).value();
            case "written" -> cluster.write("set", "edge/a", "9");
            case "canary-left" -> cluster.call(CatalogMethods.DEREGISTER, "'Node': 'n', 'ServiceID': 'e1'");
            case "expired" -> cluster.advance(17);
            default -> cancel(reason);
        }
        cancel("interrupted");

        List<Bytes> keys = List.of(Bytes.of("edge/a"), Bytes.of("edge/b"), Bytes.of("edge/c"));
        List<Canary> canaries = List.of(new Canary("n", "e1", "edge"));
        List<HistoryRecord> records = trials();
        assertThat(records)
                .extracting(TrialSummary::of)
                .containsExactly(
                        new TrialSummary("4f2a", state, reason, outcome, keys, false, canaries, false),
                        new TrialSummary("4f2a", "active", "", "", keys, false, canaries, false));
        assertThat(records).extracting(HistoryRecord::op).containsExactly(HistoryOp.UPDATE, HistoryOp.CREATE);
        assertThat(records).extracting(record -> record.author().cause()).containsExactly(cause, "sync");
        assertThat(records).extracting(record -> record.author().message()).containsOnly("4f2a");
        assertThat(records).extracting(HistoryRecord::id).containsOnly(ID);
    }

    @Test
    void recordsNeitherValuesNorFreeText() {
        cluster.start(request(ID, "edge", E1, "edge/a=hunter2")).value();
        cancel("invalid password hunter2");

        assertThat(trials())
                .hasSize(2)
                .allSatisfy(record -> assertThat(
                                Bytes.wrap(HistoryRecordCodec.encode(record)).utf8())
                        .contains("edge/a")
                        .doesNotContain("hunter2"));
    }

    @Test
    void omitsExcludedKeys() {
        cluster.start(request(ID, "", E1, "edge/a=2", "vault/a=2")).value();

        assertThat(TrialSummary.of(trials().getFirst()).keys()).containsExactly(Bytes.of("edge/a"));
    }

    @Test
    void cutsOffALongListOfKeys() {
        String[] changes = IntStream.range(0, 500)
                .mapToObj(number -> "edge/%0120d=1".formatted(number))
                .toArray(String[]::new);
        cluster.start(request(ID, "edge", E1, changes)).value();

        TrialSummary trial = TrialSummary.of(trials().getFirst());
        assertThat(trial.keys()).hasSize(TrialSummary.MAX_LIST_BYTES / 128);
        assertThat(trial.moreKeys()).isTrue();
    }

    @Test
    void listsTrialsOnlyOnRequest() {
        cluster.start(CHANGE).value();

        assertThat(list("'Trials': true").getFirst().kind()).isEqualTo(HistoryKind.TRIAL);
        assertThat(list("'Kinds': []")).extracting(HistoryRecord::kind).doesNotContain(HistoryKind.TRIAL);
    }

    @Test
    void diffsAndRollbacksIgnoreTrials() {
        long before = cluster.state().index();
        cluster.start(CHANGE).value();
        cancel("rejected");

        assertThat(list("'Trials': true, 'Diff': true, 'Since': '" + before + "'"))
                .isEmpty();
        RollbackRequest rollback = new RollbackRequest(
                "", "key", new NameFilter(Bytes.of("edge/"), true), Long.toString(before), true, before, AS_ROOT);
        assertThat(cluster.leader().call(HistoryMethods.ROLLBACK, rollback).changed())
                .isZero();
    }
}
