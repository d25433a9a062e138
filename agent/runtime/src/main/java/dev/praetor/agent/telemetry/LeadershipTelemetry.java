package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.consensus.Leadership;
import java.util.function.Consumer;

/**
 * Counts transitions to leader and follower in {@code raft.state.*} (metrics.md section 2). Never called
 * concurrently.
 */
public final class LeadershipTelemetry implements Consumer<Leadership> {

    private final Sample leader;
    private final Sample follower;

    public LeadershipTelemetry(Metrics metrics) {
        leader = metrics.counter("raft.state.leader");
        follower = metrics.counter("raft.state.follower");
    }

    @Override
    public void accept(Leadership now) {
        if (now.leading()) {
            leader.increment();
        } else if (!now.leaderId().isEmpty()) {
            follower.increment();
        }
    }
}
