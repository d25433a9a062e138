package dev.praetor.migration.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.migration.replay.LogEntry;
import dev.praetor.migration.replay.Recording;
import dev.praetor.migration.replay.Replica;
import dev.praetor.migration.replay.UntranslatedException;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.phase.PhaseGate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replays a recorded log through the write chain and Raft log of three standbys. */
@Tag("slow")
final class ReplicaTest {
    private final TwoClusters clusters = new TwoClusters(true);
    private final LocalCluster praetor = clusters.standby(1).cluster();
    private final long term = clusters.node(1).consensus().leadership().term();
    private final Recording recording = Recording.of("1.21");
    private final Replica replica = replica(1);

    @AfterEach
    void stop() {
        clusters.close();
    }

    private Replica replica(int port) {
        return new Replica(
                ProxySettingsValidator.NONE,
                clusters.node(port).consensus(),
                clusters.standby(port).consul()::members);
    }

    private void start() throws IOException {
        replica.reset(term, praetor.restore(term, recording.snapshot(0)).index());
    }

    @Test
    void everyStandbyReachesConsulsState() throws IOException {
        start();
        replica.apply(term, recording.between(0, 1));
        praetor.hold(term);
        replica.apply(term, recording.between(1, 2));
        clusters.restartAll(true);

        for (int port = 1; port <= 3; port++) {
            assertThat(replica(port).appliedIndex()).isEqualTo(recording.index(2));
            assertThat(replica(port).difference(recording.snapshot(2))).isEmpty();
        }
    }

    @Test
    void appliesTheEntriesBeforeAnUntranslatedOne() throws IOException {
        start();
        long index = recording.index(1) + 1;
        List<LogEntry> entries = new ArrayList<>(recording.between(0, 1));
        entries.add(new LogEntry(index, 2, LogEntry.COMMAND, Bytes.wrap(new byte[] {22, (byte) 0x80}), Bytes.EMPTY));

        assertThatThrownBy(() -> replica.apply(term, entries))
                .isInstanceOf(UntranslatedException.class)
                .hasMessage("cannot replay entry " + index + " of Consul's log: ConfigEntry");
        assertThat(replica.difference(recording.snapshot(1))).isEmpty();
    }

    @Test
    void rejectsEntriesOfAnAbandonedAttempt() throws IOException {
        start();
        Replica successor = replica(1);
        successor.reset(term, praetor.restore(term, recording.snapshot(0)).index());

        assertThatThrownBy(() -> replica.apply(term, recording.between(0, 1)))
                .hasMessageContaining("another snapshot has been restored");
        assertThatThrownBy(() -> successor.apply(term + 1, recording.between(0, 1)))
                .isInstanceOf(IOException.class);
        assertThat(successor.appliedIndex()).isEqualTo(recording.index(0));
    }

    @Test
    void rejectsEntriesOnceSealing() throws IOException {
        start();
        praetor.commit(term, new MigrationRecord(MigrationRecord.SEALING, 0, 0, 0, List.of()));

        assertThatThrownBy(() -> replica.apply(term, recording.between(0, 1))).hasMessage(PhaseGate.INACTIVE);
    }

    @Test
    void needsToKnowConsulsRelease() {
        Replica blind =
                new Replica(ProxySettingsValidator.NONE, clusters.node(1).consensus(), List::of);

        assertThatThrownBy(() -> blind.reset(term, 1)).hasMessageContaining("must run one minor release");
    }
}
