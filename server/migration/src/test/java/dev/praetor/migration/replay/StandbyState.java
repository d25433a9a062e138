package dev.praetor.migration.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.CommandCodec;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.migration.ReplayedWrite;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.Applied;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.migration.ReplayStateModule;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.replay.Replay;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A standby's state machine, without Raft. Every command passes through its encoding, as on a follower. */
final class StandbyState {
    private final Recording recording;
    private StateMachine machine = new StateMachine();
    private long raftIndex;
    private ChangeSet lastChanges = ChangeSet.EMPTY;

    /** Starts a replay from one of the recording's snapshots. */
    StandbyState(Recording recording, int snapshot) throws IOException {
        this.recording = recording;
        enter(MigrationRecord.STANDBY);
        restore(snapshot);
        assertThat(start(snapshot)).isNull();
    }

    void enter(String phase) {
        apply(MigrationStateModule.MIGRATION, MigrationUpdate.commit(new MigrationRecord(phase, 0, 0, 0, List.of())));
    }

    void restore(int snapshot) throws IOException {
        ArchiveReader.read(recording.snapshot(snapshot), stream -> {
            RestoreSteps steps = RestoreSteps.forRebuild("copy", stream, UnaryOperator.identity());
            for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
                assertThat(apply(MessageType.RESTORE, step)).isNull();
            }
        });
    }

    @Nullable
    Object start(int snapshot) throws IOException {
        return apply(ReplayRequest.start(
                state().floor(), new ReplayPosition(recording.index(snapshot), recording.release())));
    }

    ReplayRequest batch(List<LogEntry> entries) throws UntranslatedException {
        return ReplayBatch.next(state().floor(), recording.release(), entries, ProxySettingsValidator.NONE);
    }

    void replay(List<LogEntry> entries) throws UntranslatedException {
        replay(entries, UnaryOperator.identity());
    }

    /** @param change alters each translated write, or returns null to drop it */
    void replay(List<LogEntry> entries, UnaryOperator<@Nullable ReplayedWrite> change) throws UntranslatedException {
        for (int done = 0; done < entries.size(); ) {
            ReplayRequest batch = batch(entries.subList(done, entries.size()));
            List<ReplayedWrite> writes =
                    batch.writes().stream().map(change).filter(Objects::nonNull).toList();
            Object result = apply(new ReplayRequest(batch.floor(), batch.previous(), batch.next(), writes));
            if (result instanceof Replay.Stopped stopped) {
                throw new UntranslatedException(stopped.index(), stopped.command());
            }
            assertThat(result).isNull();
            done += (int) (batch.next().index() - batch.previous());
        }
    }

    @Nullable
    Object apply(ReplayRequest request) {
        return apply(ReplayStateModule.REPLAY, request);
    }

    @Nullable
    Object apply(CommandType type, Record request) {
        byte[] encoded = CommandCodec.encode(new Command(type, request));
        Applied applied =
                machine.apply(++raftIndex, Objects.requireNonNull(CommandCodec.decode(machine.schema(), encoded)));
        lastChanges = applied.changes();
        return applied.result();
    }

    /** Returns what commit listeners see of the last command. */
    ChangeSet lastChanges() {
        return lastChanges;
    }

    /** Continues from a Raft snapshot of the current state. */
    void restart() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        InternalSnapshot.write(state(), file);
        machine = new StateMachine();
        machine.restore(InternalSnapshot.read(machine.schema(), new ByteArrayInputStream(file.toByteArray())));
    }

    StateSnapshot state() {
        return machine.snapshot();
    }

    long position() {
        ReplayPosition position = ReplayStateModule.position(state());
        return position == null ? 0 : position.index();
    }

    Optional<String> difference(int snapshot) throws IOException {
        return Replica.difference(state(), recording.snapshot(snapshot));
    }
}
