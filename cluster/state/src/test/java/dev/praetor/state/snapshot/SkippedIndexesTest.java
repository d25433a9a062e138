package dev.praetor.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.system.SystemStateModule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The events that make the index jump keep it within 32 bits, unless it has already left that range. */
class SkippedIndexesTest {

    enum Event {
        RECOVERY,
        REBUILD,
        TAKEOVER
    }

    private StateMachine machine = new StateMachine();
    private long raftIndex;

    private void useVersion(ClusterVersion version) {
        for (String name : version.names()) {
            machine.apply(
                    ++raftIndex, new Command(SystemStateModule.SYSTEM_METADATA, UsedFeatures.store(new Feature(name))));
        }
    }

    /** Returns by how much the index rose. */
    private long apply(Event event) throws IOException {
        long before = machine.snapshot().index();
        if (event == Event.RECOVERY) {
            machine.apply(++raftIndex, new Command(MessageType.RESTORE, RestoreRequest.RECOVERY));
            return machine.snapshot().index() - before;
        }
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        StateStreamWriter.write(machine.snapshot(), saved);
        InputStream state = new ByteArrayInputStream(saved.toByteArray());
        RestoreSteps steps = event == Event.REBUILD
                ? RestoreSteps.forRebuild("id", state, ca -> ca)
                : RestoreSteps.forTakeover("id", state, ca -> ca);
        machine = new StateMachine();
        raftIndex = 0;
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            machine.apply(++raftIndex, new Command(MessageType.RESTORE, step));
        }
        return machine.snapshot().index() - before;
    }

    @ParameterizedTest
    @EnumSource
    void aThousandRepetitionsLeaveRoomForWrites(Event event) throws IOException {
        useVersion(ClusterVersion.NEWEST);
        assertThat(apply(event)).isBetween(16_000_000L, 17_000_000L);
        for (int round = 1; round < 1000; round++) {
            assertThat(apply(event)).isGreaterThan(200_000);
        }
        assertThat(machine.snapshot().index()).isLessThan(Integer.MAX_VALUE - 200_000_000);
    }

    @ParameterizedTest
    @EnumSource
    void largeIndexKeepsRising(Event event) throws IOException {
        machine = new StateMachine(3_228_058_499_101L);
        useVersion(ClusterVersion.NEWEST);
        assertThat(apply(event)).isBetween(100_000_000L, 100_000_001L);
    }

    @Test
    void recoveryReplaysAsInThePreviousReleaseBeforeVersion5() throws IOException {
        useVersion(ClusterVersion.V4);
        assertThat(apply(Event.RECOVERY)).isEqualTo(100_000_000);
    }
}
