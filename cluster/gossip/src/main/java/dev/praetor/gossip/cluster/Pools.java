package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.SingleMemberPool;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The gossip pools an agent belongs to. Their creator closes them after closing the server.
 *
 * @param lan the LAN pool
 * @param lanEvents publishes LAN pool events
 * @param wan the WAN pool; {@code null} on client agents or if disabled
 * @param wanEvents publishes WAN pool events
 */
public record Pools(Pool lan, PoolHub lanEvents, @Nullable Pool wan, PoolHub wanEvents) {

    /** The {@code role} tag of a server. */
    public static final String SERVER_ROLE = "consul";

    /** Returns the current members of both pools. Servers appear once for each pool. */
    public List<Member> members() {
        if (wan == null) {
            return lan.members();
        }
        List<Member> members = new ArrayList<>(lan.members());
        members.addAll(wan.members());
        return members;
    }

    /** Returns the pools of a standalone server without a network. */
    public static Pools standalone(Member lan, @Nullable Member wan) {
        PoolHub events = new PoolHub();
        PoolHub wanEvents = new PoolHub();
        return new Pools(
                new SingleMemberPool(lan, events),
                events,
                wan == null ? null : new SingleMemberPool(wan, wanEvents),
                wanEvents);
    }
}
