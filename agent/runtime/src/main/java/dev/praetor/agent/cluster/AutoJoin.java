package dev.praetor.agent.cluster;

import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.agent.discover.Discovery;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.LoggedJoin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Joins a list of entries, resolving cloud auto-join entries again on each call. Does not block. Thread-safe.
 *
 * @param resolve replaces provider entries with addresses; may block
 * @param join joins addresses
 */
record AutoJoin(
        UnaryOperator<List<String>> resolve, Function<List<String>, Reply<Integer>> join, BooleanSupplier isolated)
        implements RetryJoin.Joiner {

    /** Joins a pool. The cluster, {@code LAN} or {@code WAN}, appears in the log. */
    static AutoJoin of(String cluster, Pool pool, Timers timers) {
        return new AutoJoin(
                entries -> new Discovery(cluster, timers).resolve(entries),
                new LoggedJoin(cluster, pool)::join,
                () -> isIsolated(pool, cluster.equals("WAN")));
    }

    /** A LAN join looks for another agent, and a WAN join for another datacenter. */
    private static boolean isIsolated(Pool pool, boolean wan) {
        String datacenter = pool.self().tag("dc");
        return wan
                ? pool.members().stream().allMatch(member -> member.tag("dc").equals(datacenter))
                : pool.aliveMembers() <= 1;
    }

    @Override
    public boolean isIsolated() {
        return isolated.getAsBoolean();
    }

    @Override
    public Reply<Integer> apply(List<String> entries) {
        if (entries.stream().noneMatch(DiscoverSpec::isSpec)) {
            return join.apply(entries);
        }
        PendingReply<List<String>> resolved = new PendingReply<>();
        Thread.ofPlatform().daemon().name("discover").start(() -> {
            List<String> addresses = new ArrayList<>();
            Tasks.run("discover", () -> addresses.addAll(resolve.apply(entries)));
            resolved.succeed(addresses);
        });
        return resolved.then(addresses ->
                addresses.isEmpty() ? Reply.failed(new IOException("No servers to join")) : join.apply(addresses));
    }
}
