package dev.praetor.gossip.cluster;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.heartbeat.ListedMember;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;

/** Converts members to and from their form in RPCs. Pure. */
public final class ListedMembers {

    private ListedMembers() {}

    public static ListedMember of(Member member) {
        Member.Versions versions = member.versions();
        return new ListedMember(
                member.name(),
                GoAddress.text(member.address().getAddress()),
                member.address().getPort(),
                member.tags(),
                member.status().number(),
                versions.protocolMin(),
                versions.protocolMax(),
                versions.protocolCurrent(),
                versions.delegateMin(),
                versions.delegateMax(),
                versions.delegateCurrent());
    }

    public static Member toMember(ListedMember listed) {
        return new Member(
                listed.name(),
                new InetSocketAddress(GoAddress.of(listed.address()), listed.port()),
                Objects.requireNonNullElse(listed.tags(), Map.of()),
                Arrays.stream(MemberStatus.values())
                        .filter(status -> status.number() == listed.status())
                        .findFirst()
                        .orElse(MemberStatus.NONE),
                new Member.Versions(
                        listed.protocolMin(),
                        listed.protocolMax(),
                        listed.protocolCur(),
                        listed.delegateMin(),
                        listed.delegateMax(),
                        listed.delegateCur()));
    }
}
