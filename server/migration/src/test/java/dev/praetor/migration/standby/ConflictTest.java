package dev.praetor.migration.standby;

import static dev.praetor.migration.standby.TwoClusters.CONSUL;
import static dev.praetor.migration.standby.TwoClusters.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.snapshot.SnapshotRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.MigrationMethods;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The servers' part in stopping for a recovered Consul, and in the operator's decision. */
final class ConflictTest {
    private final TwoClusters clusters = new TwoClusters(true);
    private final LocalCluster praetor = clusters.standby(1).cluster();
    private final InspectionGate gate = clusters.standby(1).inspectionGate();
    private final Consensus leader = clusters.node(1).consensus();
    private final long term = leader.leadership().term();
    private final List<String> errors = new ArrayList<>();

    @AfterEach
    void stop() {
        clusters.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {MigrationRecord.ACTIVE, MigrationRecord.CONFLICT})
    void aNewLeadersWritesWaitForTheInspection(String outcome) throws IOException {
        copyAndEnter(MigrationRecord.ACTIVE);
        gate.enable();
        write();
        assertThat(errors).isEmpty();

        praetor.commit(term, praetor.record().withPhase(outcome));
        gate.admit(term);
        advance(1);

        boolean active = outcome.equals(MigrationRecord.ACTIVE);
        assertThat(errors).singleElement().matches(error -> error.isEmpty() == active);
        assertThat(KeyReads.get(leader.snapshot(), Bytes.of("a")) != null).isEqualTo(active);
    }

    @Test
    void waitingWritesFailWithTheTerm() throws IOException {
        copyAndEnter(MigrationRecord.ACTIVE);
        gate.enable();
        write();

        clusters.raft.isolate(List.of(TwoClusters.id(1)));
        advance(10);

        assertThat(errors).containsExactly("No cluster leader");
    }

    @ParameterizedTest
    @ValueSource(strings = {MigrationRecord.SEALING, MigrationRecord.UNSEALING, MigrationRecord.CONFLICT})
    void authorizesAResolutionWithoutConsul(String phase) throws IOException {
        copyAndEnter(phase);
        clusters.ports.remove(CONSUL);

        assertThatThrownBy(() -> resolve("")).hasMessageContaining("Permission denied");
        // These servers have no coordinator, which the endpoint reports after the permission check.
        assertThatThrownBy(() -> resolve(ROOT)).cause().matches(cause -> ErrorCode.of(cause) == ErrorCode.CONFLICT);
    }

    @Test
    void aConflictFailsRequestsAtOnceButAllowsSavingTheState() throws IOException {
        copyAndEnter(MigrationRecord.CONFLICT);

        clusters.node(2)
                .router()
                .call(KvMethods.APPLY, set(), Caller.SELF)
                .whenDone(outcome -> errors.add(outcome.toString()));
        advance(1);

        assertThat(errors).singleElement().asString().contains("a conflict with Consul");
        SnapshotService snapshots = clusters.node(1).snapshots();
        assertThat(Replies.await(
                        snapshots.save(new SnapshotRequestBuilder().token(ROOT).build())))
                .isNotNull();
        assertThatThrownBy(() -> Replies.await(snapshots.save(new SnapshotRequestBuilder().build())))
                .hasMessageContaining("Permission denied");
    }

    private static KVSRequest set() {
        return new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of("a")).build(), new WriteRequest(ROOT));
    }

    private void resolve(String token) throws IOException {
        MigrationRequest request = MigrationRequest.resolve("", "praetor", new WriteRequest(token));
        Replies.await(clusters.node(2).router().call(MigrationMethods.BACK, request, Caller.SELF));
    }

    private void copyAndEnter(String phase) throws IOException {
        praetor.restore(term, clusters.snapshotOf(CONSUL));
        praetor.commit(term, praetor.record().withPhase(phase));
        advance(1);
    }

    private void write() {
        leader.apply(new Command(MessageType.KVS, set()), Consensus.ANY_TERM)
                .whenDone((Outcome<Submission> outcome) -> errors.add(Submission.error(outcome)));
        advance(1);
    }

    private void advance(int seconds) {
        clusters.timers.advance(Duration.ofSeconds(seconds));
    }
}
