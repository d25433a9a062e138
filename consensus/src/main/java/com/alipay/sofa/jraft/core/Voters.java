package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.Set;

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
