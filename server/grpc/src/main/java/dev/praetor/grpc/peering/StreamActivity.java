package dev.praetor.grpc.peering;

import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.StreamStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a peering's stream, across reconnections. Written on the leader's executor and read anywhere. */
final class StreamActivity {

    volatile boolean connected;

    /** Why the last attempt failed; empty if it did not. */
    volatile String error = "";

    volatile List<String> imported = List.of();
    volatile List<String> exported = List.of();
    volatile @Nullable Instant lastHeartbeat;
    volatile @Nullable Instant lastReceive;
    volatile @Nullable Instant lastSend;

    /** The unfinished proposals of all streams. Confined to the leader's executor, like the next field. */
    private int proposals;

    private final List<Runnable> awaitingProposals = new ArrayList<>(0);

    void proposalStarted() {
        proposals++;
    }

    void proposalFinished() {
        if (--proposals == 0 && !awaitingProposals.isEmpty()) {
            List<Runnable> actions = List.copyOf(awaitingProposals);
            awaitingProposals.clear();
            actions.forEach(Runnable::run);
        }
    }

    /** Runs an action as soon as no proposal is unfinished. */
    void afterProposals(Runnable action) {
        if (proposals == 0) {
            action.run();
        } else {
            awaitingProposals.add(action);
        }
    }

    /** Returns a stored peering with this activity. */
    Peering describe(Peering peering) {
        String state = peering.state();
        if (peering.isLive() && connected) {
            state = Peering.ACTIVE;
        } else if (peering.isLive() && !error.isEmpty()) {
            state = Peering.FAILING;
        }
        return PeeringBuilder.from(peering)
                .state(state)
                .streamStatus(
                        new StreamStatus(orNull(imported), orNull(exported), lastHeartbeat, lastReceive, lastSend))
                .build();
    }

    private static @Nullable List<String> orNull(List<String> names) {
        return names.isEmpty() ? null : names;
    }
}
