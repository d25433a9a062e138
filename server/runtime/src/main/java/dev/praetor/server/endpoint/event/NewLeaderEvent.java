package dev.praetor.server.endpoint.event;

import dev.praetor.base.reply.Outcome;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.events.EventBroadcast;
import dev.praetor.server.leader.LeaderTask;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces to all agents in the datacenter that this server is the new leader (wire-gossip.md row 9.3), or that it has
 * restored a snapshot. Both make the agents sync their services and checks.
 */
public final class NewLeaderEvent implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final EventBroadcast events;
    private final String nodeName;

    public NewLeaderEvent(EventBroadcast events, String nodeName) {
        this.events = events;
        this.nodeName = nodeName;
    }

    @Override
    public void start(long term) {
        send(EventNames.NEW_LEADER);
    }

    private void send(String event) {
        events.send(event, nodeName.getBytes(StandardCharsets.UTF_8)).whenDone(NewLeaderEvent::log);
    }

    private static void log(Outcome<Void> outcome) {
        if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
            LOG.atError()
                    .addKeyValue("error", String.valueOf(cause.getMessage()))
                    .log("failed to broadcast new leader event");
        }
    }

    /** Consul's agents know only the event for a new leader. */
    @Override
    public void restored(long term) {
        send(EventNames.RESTORE);
        send(EventNames.NEW_LEADER);
    }

    @Override
    public void stop() {}
}
