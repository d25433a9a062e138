package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node's voters as elections count them. During joint consensus there are two configurations, and a majority of each
 * is required. JRaft's public API exposes only the new one.
 */
public final class Voters {

    private final Configuration newest;
    private final Configuration before;
    private final Set<PeerId> all;

    Voters(ConfigurationEntry entry) {
        newest = entry.getConf();
        before = entry.getOldConf();
        all = entry.listPeers();
    }

    /** Returns the voters of the latest configuration in the node's log. */
    public static Voters of(NodeImpl node) {
        return new Voters(new UnlockedNode(node).configuration());
    }

    /**
     * Replaces the node's configuration in memory, which also ends an unfinished membership change. {@link
     * NodeImpl#resetPeers} alone keeps the old voters if the new ones equal its argument. Waits for the node's lock.
     */
    public static Status replace(NodeImpl node, Configuration next) {
        node.writeLock.lock();
        try {
            ConfigurationEntry latest = node.getConf();
            if (!latest.isStable()) {
                // A leader or candidate still counts the old voters.
                Terms.raise(node, node.getCurrentTerm() + 1);
                latest.setOldConf(new Configuration());
            }
            return node.resetPeers(next);
        } finally {
            node.writeLock.unlock();
        }
    }

    /**
     * Returns the joint entry of the change that took this node's vote, if a later configuration follows it. That proves
     * that the entry is committed. Returns null if the node is a voter, or its log does not reach back that far. If the
     * snapshot ends between the two entries, its position is used instead.
     */
    public static @Nullable LogId jointEntryOfDeparture(NodeImpl node) {
        UnlockedNode unlocked = new UnlockedNode(node);
        PeerId self = node.getServerId();
        ConfigurationEntry later = unlocked.configuration();
        // Each new leader appends the configuration again.
        while (!later.contains(self)
                && later.getId().getIndex() >= unlocked.log().getFirstLogIndex()) {
            ConfigurationEntry earlier =
                    configurationBefore(unlocked, later.getId().getIndex());
            if (earlier == null) {
                return null;
            }
            if (earlier.getOldConf().contains(self) && !earlier.getConf().contains(self)) {
                return earlier.getId();
            }
            later = earlier;
        }
        return null;
    }

    private static @Nullable ConfigurationEntry configurationBefore(UnlockedNode node, long index) {
        try {
            ConfigurationEntry entry = node.log().getConfiguration(index - 1);
            return entry.getId().getIndex() < index ? entry : null;
        } catch (IllegalArgumentException compacted) {
            return null;
        }
    }

    /** Returns the voters of both configurations. */
    public Set<PeerId> all() {
        return all;
    }

    /** Returns the voters that a membership change in progress replaces; empty if there is none. */
    public Set<PeerId> previous() {
        return before.getPeerSet();
    }

    /** Returns a ballot that is granted by a quorum. */
    public Ballot ballot() {
        Ballot ballot = new Ballot();
        ballot.init(newest, before.isEmpty() ? null : before);
        return ballot;
    }
}
