package dev.praetor.agent.http.handler.agent;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import java.util.TreeMap;

/**
 * A gossip member as returned by the API (http-api.md 3.11).
 *
 * @param status the numeric status; 1 is alive
 */
@GoStruct("serf.Member")
public record MemberView(
        String name,
        String addr,
        int port,
        Map<String, String> tags,
        int status,
        int protocolMin,
        int protocolMax,
        int protocolCur,
        int delegateMin,
        int delegateMax,
        int delegateCur) {

    public static MemberView of(Member member) {
        return of(member, PraetorTag.without(member.tags()));
    }

    /** Like {@link #of(Member)}, but keeps the tag that names a server's Raft cluster. */
    static MemberView withCluster(Member member) {
        Map<String, String> tags = new TreeMap<>(PraetorTag.without(member.tags()));
        if (member.tag("role").equals(Pools.SERVER_ROLE)
                && !member.tag(RaftClusters.TAG).isEmpty()) {
            tags.put(RaftClusters.TAG, member.tag(RaftClusters.TAG));
        }
        return of(member, tags);
    }

    /** Also shows a Praetor agent's own version. */
    static MemberView withBuild(Member member) {
        return of(member, PraetorTag.withOnlyBuild(member));
    }

    private static MemberView of(Member member, Map<String, String> tags) {
        Member.Versions versions = member.versions();
        return new MemberView(
                member.name(),
                GoAddress.text(member.address().getAddress()),
                member.address().getPort(),
                tags,
                member.status().number(),
                versions.protocolMin(),
                versions.protocolMax(),
                versions.protocolCurrent(),
                versions.delegateMin(),
                versions.delegateMax(),
                versions.delegateCurrent());
    }
}
