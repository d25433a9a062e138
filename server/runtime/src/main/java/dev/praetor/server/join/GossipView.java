package dev.praetor.server.join;

import dev.praetor.base.go.GoAddress;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.model.join.GossipAccess;
import dev.praetor.server.members.ServerMember;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes a server's place in the LAN pool, which decides whose gossip keys are current. */
public final class GossipView {

    private GossipView() {}

    public static GossipAccess of(Consensus consensus, Pool lan) {
        Set<String> alive = lan.members().stream()
                .map(ServerMember::ofPeer)
                .filter(Objects::nonNull)
                .filter(server -> server.status() == MemberStatus.ALIVE)
                .map(ServerMember::id)
                .collect(Collectors.toSet());
        List<String> voters = consensus.members().stream()
                .filter(Member::voter)
                .map(Member::id)
                .toList();
        return new GossipAccess(
                lan.keys(),
                GoAddress.text(lan.self().address()),
                2 * voters.stream().filter(alive::contains).count() > voters.size(),
                consensus.leadership().leading(),
                consensus.stats().lastLogIndex());
    }
}
