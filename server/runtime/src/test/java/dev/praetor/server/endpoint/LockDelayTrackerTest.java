package dev.praetor.server.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.session.LockDelayTracker;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Effects;
import dev.praetor.state.precondition.Fact;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The tracker on a server that learns of a session's end late, or only from a snapshot. */
class LockDelayTrackerTest {

    private static final Bytes KEY = Bytes.of("k");
    private static final Duration DELAY = Duration.ofSeconds(15);

    private final TestServer server = new TestServer();
    private final LockDelayTracker tracker = new LockDelayTracker(server.clock, server.timers);
    private StateSnapshot held = state();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void raftSnapshotsStartDelaysAndNeitherTheyNorARestoreEndThem() {
        Command destroy = loseLockUnnoticed();
        tracker.loadLockDelays(Map.of(KEY, DELAY));
        tracker.replaced(state());
        assertThat(tracker.remaining(KEY)).isEqualTo(DELAY);
        server.advance(Duration.ofSeconds(5));
        tracker.replaced(state());
        assertThat(tracker.remaining(KEY)).isEqualTo(DELAY.minusSeconds(5));
        Map<Bytes, Duration> saved = new HashMap<>();
        tracker.saveLockDelays(saved);
        assertThat(saved).isEqualTo(Map.of(KEY, DELAY.minusSeconds(5)));
        tracker.restored(state(), destroy);
        assertThat(tracker.remaining(KEY)).isEqualTo(DELAY.minusSeconds(5));
    }

    @Test
    void aRestoreStartsTheDelayOnlyIfItRemovesTheHolder() {
        Command command = loseLockUnnoticed();
        tracker.restored(held, command);
        assertThat(tracker.remaining(KEY)).isZero();
        tracker.restored(state(), command);
        assertThat(tracker.remaining(KEY)).isEqualTo(DELAY);
    }

    @Test
    void acquireConflictsWithAPublishedEndUntilItsDelayHasStarted() {
        Command destroy = loseLockUnnoticed();
        List<Fact> facts =
                tracker.precondition(List.of(KEY), destroy).reliesOn().apply(state());
        assertThat(Effects.of(destroy)).anyMatch(effect -> facts.stream().anyMatch(effect::contradicts));
    }

    /** Shows the tracker a held lock, and returns the command that then ended its session. */
    private Command loseLockUnnoticed() {
        SessionBuilder session = new SessionBuilder().node(TestServer.NODE).lockDelay(DELAY);
        String id = server.call(
                SessionMethods.APPLY, new SessionRequest("", "create", session.build(), TestServer.NO_TOKEN));
        server.key("lock", "k", "", id);
        held = state();
        tracker.committed(held, ChangeSet.EMPTY);
        SessionRequest destroy =
                new SessionRequest("", "destroy", session.id(id).build(), TestServer.NO_TOKEN);
        server.call(SessionMethods.APPLY, destroy);
        return new Command(MessageType.SESSION, destroy);
    }

    private StateSnapshot state() {
        return server.node.consensus().snapshot();
    }
}
