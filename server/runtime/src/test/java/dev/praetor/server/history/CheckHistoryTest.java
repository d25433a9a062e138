package dev.praetor.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.state.Applied;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckHistoryTest {

    private static final Leadership WITH_LEADER = new Leadership(1, "other", false);
    private static final Leadership NO_LEADER = new Leadership(1, "", false);

    @TempDir
    private Path directory;

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final StateMachine machine = new StateMachine();
    private long index;

    private CheckHistory history() {
        return new CheckHistory(clock, timers, Runnable::run, directory);
    }

    /** Registers a critical check. */
    private void registerCritical(CheckHistory history, String check, boolean proposedLocally) {
        index++;
        Applied applied = machine.apply(
                index,
                new Command(
                        MessageType.REGISTER,
                        new RegisterRequestBuilder()
                                .node("n")
                                .address("10.0.0.1")
                                .check(new HealthCheckBuilder()
                                        .checkId(check)
                                        .status("critical")
                                        .build())
                                .build()));
        history.applied(proposedLocally);
        history.committed(machine.snapshot(), applied.changes());
    }

    private CheckHistory.Since since(CheckHistory history, String check) {
        return history.since(
                Objects.requireNonNull(CatalogReads.check(machine.snapshot(), "n", check)), machine.snapshot());
    }

    private CheckHistory.Since exactlyNow() {
        return new CheckHistory.Since(clock.wallMillis(), true);
    }

    private CheckHistory.Since beforeNow() {
        return new CheckHistory.Since(clock.wallMillis(), false);
    }

    @Test
    void reportsOnlyUpperBoundsAfterOutage() {
        try (CheckHistory history = history()) {
            history.leadership(WITH_LEADER);
            registerCritical(history, "caught up", false);
            assertThat(since(history, "caught up")).isEqualTo(beforeNow());
            timers.advance(Duration.ofMinutes(2));
            registerCritical(history, "followed", false);
            assertThat(since(history, "followed")).isEqualTo(exactlyNow());

            history.leadership(NO_LEADER);
            timers.advance(Duration.ofSeconds(2));
            history.leadership(WITH_LEADER);
            registerCritical(history, "after an election", false);
            assertThat(since(history, "after an election")).isEqualTo(exactlyNow());

            history.leadership(NO_LEADER);
            timers.advance(Duration.ofHours(1));
            history.leadership(WITH_LEADER);
            registerCritical(history, "late", false);
            assertThat(since(history, "late")).isEqualTo(beforeNow());
            registerCritical(history, "proposed here", true);
            assertThat(since(history, "proposed here")).isEqualTo(exactlyNow());
        }
    }

    @Test
    void survivesRestart() {
        CheckHistory.Since expected;
        try (CheckHistory history = history()) {
            registerCritical(history, "old", true);
            expected = exactlyNow();
        }
        timers.advance(Duration.ofDays(1));
        CheckHistory restarted = history();
        assertThat(since(restarted, "old")).isEqualTo(expected);
        registerCritical(restarted, "new", true);
        CheckHistory.Since later = exactlyNow();
        timers.advance(Duration.ofMinutes(2));
        assertThat(since(history(), "new")).as("after a kill").isEqualTo(later);
    }

    @Test
    void corruptFileLosesOnlyTheHistory() throws IOException {
        try (CheckHistory history = history()) {
            registerCritical(history, "old", true);
        }
        Path file = directory.resolve("check-history");
        byte[] content = Files.readAllBytes(file);
        for (int length = 0; length < content.length; length++) {
            Files.write(file, Arrays.copyOf(content, length));
            assertThat(since(history(), "old")).isEqualTo(beforeNow());
        }
    }
}
