package dev.praetor.server.raft;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.settings.ServerSettings;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why a server has no cluster yet: first after 5 s, then at increasing intervals until it joins one. Thread-safe.
 *
 * @param expect the {@code bootstrap_expect} value; below 2 if this server waits to be added
 * @param found the number of live servers in this datacenter that may vote
 * @param done whether the server has joined a cluster or shut down
 * @param log receives the messages
 */
public record MissingClusterWarning(
        int expect, IntSupplier found, BooleanSupplier done, Timers timers, Consumer<String> log) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(10));

    /** Creates an instance that writes warnings to the server's log. */
    public static MissingClusterWarning of(
            ServerSettings settings, Consensus consensus, Pool lan, ServerRule rule, Timers timers) {
        return new MissingClusterWarning(
                settings.bootstrapExpect(),
                () -> servers(settings.datacenter(), lan, rule),
                () -> !consensus.members().isEmpty()
                        || !consensus.storage().isIntact()
                        || consensus.stats().state().equals("Shutdown"),
                timers,
                LOG::warn);
    }

    private static int servers(String datacenter, Pool lan, ServerRule rule) {
        return (int) lan.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(ServerMember::of)
                .filter(server -> server != null
                        && !server.nonVoter()
                        && !rule.ignores(server)
                        && server.datacenter().equals(datacenter))
                .count();
    }

    /** Schedules the first check. */
    public void start() {
        scheduleCheck(1);
    }

    private void scheduleCheck(int number) {
        timers.schedule(BACKOFF.exact(number), () -> check(number));
    }

    private void check(int number) {
        if (done.getAsBoolean()) {
            return;
        }
        Tasks.run("missing_cluster", this::report);
        scheduleCheck(number + 1);
    }

    private void report() {
        int servers = found.getAsInt();
        log.accept(
                servers < expect
                        ? "found " + servers + " of " + expect + " expected servers"
                        : "waiting to be added by a leader; a first server needs -bootstrap");
    }
}
