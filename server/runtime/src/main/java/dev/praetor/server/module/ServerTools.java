package dev.praetor.server.module;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.settings.ServerSettings;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of a server that tests can replace.
 *
 * @param watchExecutor evaluates watches and runs held RPCs; a few threads
 * @param readExecutor builds large read results; bounded, and rejects tasks when full
 * @param syntaxExecutor checks the syntax of written values; one thread
 * @param leaderExecutor runs leader tasks, one at a time
 * @param random the source of jitter; must be thread-safe
 * @param pools the gossip pools
 * @param serverRule decides which servers may be Raft peers
 * @param logObserver receives Raft metrics
 * @param leaderObserver receives the timings of leader tasks
 * @param links connections to other servers; {@code null} for a standalone server
 * @param expiry follows {@code clock}, and decides when expired data is deleted
 */
public record ServerTools(
        Clock clock,
        Timers timers,
        Executor watchExecutor,
        Executor readExecutor,
        Executor syntaxExecutor,
        Executor leaderExecutor,
        RandomGenerator random,
        Pools pools,
        ServerRule serverRule,
        LogObserver logObserver,
        LeaderObserver leaderObserver,
        @Nullable ServerLinks links,
        ExpiryClock expiry) {

    /** Returns the other servers of this datacenter that gossip reports as alive. */
    public List<ServerMember> livePeers(ServerSettings settings) {
        return pools.lan().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(ServerMember::of)
                .filter(Objects::nonNull)
                .filter(server -> server.datacenter().equals(settings.datacenter())
                        && !serverRule.ignores(server)
                        && !server.id().isEmpty()
                        && !server.id().equals(settings.nodeId()))
                .toList();
    }
}
