package dev.praetor.gossip.cluster;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import org.jspecify.annotations.Nullable;

/**
 * Marks failed members as left, by case-insensitive node name (wire-gossip.md row 9.5).
 *
 * @param datacenter the local datacenter, which is appended to node names in the WAN pool
 */
public record ForceLeave(Pools pools, String datacenter) {

    /** Applies to both pools, appending the datacenter for the WAN pool. Returns whether either pool has the member. */
    public Reply<Boolean> inBothPools(String name, boolean prune) {
        String suffix = "." + datacenter;
        String wanName = name.endsWith(suffix) ? name : name + suffix;
        return inLanPool(name, prune).then(inLan -> inWanPool(wanName, prune).map(inWan -> inLan || inWan));
    }

    public Reply<Boolean> inLanPool(String name, boolean prune) {
        return forceLeave(pools.lan(), name, prune);
    }

    /** Applies to the WAN pool only. The name must include the datacenter. */
    public Reply<Boolean> inWanPool(String name, boolean prune) {
        Pool wan = pools.wan();
        return wan == null ? Reply.of(false) : forceLeave(wan, name, prune);
    }

    private static Reply<Boolean> forceLeave(Pool pool, String name, boolean prune) {
        String member = memberName(pool, name);
        return member == null ? Reply.of(false) : pool.forceLeave(member, prune);
    }

    private static @Nullable String memberName(Pool pool, String name) {
        for (Member member : pool.members()) {
            if (member.name().equalsIgnoreCase(name)) {
                return member.name();
            }
        }
        return null;
    }
}
