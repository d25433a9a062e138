package dev.praetor.server.raft;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.server.ServerSettings;
import dev.praetor.server.members.ServerMember;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what a server without a cluster waits for: first after 5 s, then at growing intervals, until it belongs to a cluster. Any thread.
 *
 * @param expect how many servers begin a cluster together ({@code bootstrap_expect}); below 2 when this server waits to be added
 * @param found the number of servers of this datacenter that are there, this one included
 * @param over whether the server belongs to a cluster, or has ended
 * @param log takes the sentences
 */
public record MissingCluster(int expect, IntSupplier found, BooleanSupplier over, Timers timers, Consumer<String> log) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration FIRST = Duration.ofSeconds(5);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** The one of a server; tells it in the log. */
    public static MissingCluster of(ServerSettings settings, Consensus consensus, Pool lan, Timers timers) {
        return new MissingCluster(
                settings.bootstrapExpect(),
                () -> servers(settings.datacenter(), lan),
                () -> !consensus.members().isEmpty()
                        || consensus.stats().state().equals("Shutdown"),
                timers,
                LOG::warn);
    }

    private static int servers(String datacenter, Pool lan) {
        return (int) lan.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(ServerMember::of)
                .filter(server -> server != null && server.datacenter().equals(datacenter))
                .count();
    }

    /** Begins to wait. */
    public void begin() {
        lookAfter(FIRST);
    }

    private void lookAfter(Duration pause) {
        timers.schedule(pause, () -> look(pause));
    }

    private void look(Duration pause) {
        if (over.getAsBoolean()) {
            return;
        }
        Tasks.run("missing_cluster", this::report);
        Duration next = pause.multipliedBy(2);
        lookAfter(next.compareTo(LONGEST) < 0 ? next : LONGEST);
    }

    private void report() {
        int servers = found.getAsInt();
        log.accept(
                servers < expect
                        ? "found " + servers + " of " + expect + " expected servers"
                        : "waiting to be added by a leader; a first server needs -bootstrap");
    }
}
