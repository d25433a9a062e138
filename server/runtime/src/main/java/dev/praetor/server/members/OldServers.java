package dev.praetor.server.members;

import dev.praetor.consensus.jraft.rpc.FilteredTransport;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.feature.OldestRelease;
import dev.praetor.server.cluster.ServerLinks;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the servers that are older than the {@link OldestRelease}, which could not apply this release's log. They are not
 * added to the cluster, and those that are members get no Raft messages. So the first server of an upgrade that skips a
 * release finds no leader and logs why, while the others keep their quorum. Thread-safe.
 *
 * <p>A server's release comes from gossip, and an unknown release is accepted. That leaves no gap, because the same
 * gossip entry supplies the address that Raft dials: a leader cannot reach a server whose release it does not know.
 */
public final class OldServers implements FilteredTransport.Rule {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final ServerLinks.Directory servers;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public OldServers(ServerLinks.Directory servers) {
        this.servers = servers;
    }

    /** Returns whether a server or client agent runs a Praetor release that is too old. */
    public static boolean isTooOld(Member member) {
        return PraetorTag.isSet(member) && OldestRelease.excludes(PraetorTag.buildOf(member));
    }

    /** Returns why a server is too old, or an empty string if it is not. */
    public static String rejection(ServerMember server) {
        return isTooOld(server.member()) ? describe("server " + server.name()) : "";
    }

    /** Logs the arrival of any agent that is too old. A client agent is not refused, which would fail its services. */
    static void report(MemberEvent event) {
        if (event.kind() == MemberEvent.Kind.JOINED && isTooOld(event.member())) {
            LOG.atError().addKeyValue("reason", describe(event.member().name())).log("an unsupported agent has joined");
        }
    }

    private static String describe(String agent) {
        return agent + " runs a release before " + OldestRelease.VERSION + ", which does not work with this one. "
                + OldestRelease.REMEDY;
    }

    @Override
    public String rejection(String peer, RaftMessage kind) {
        String reason = servers.rejection(peer);
        if (!reason.isEmpty() && logged.add(peer)) {
            LOG.atError().addKeyValue("reason", reason).log("refusing Raft messages to and from a server");
        }
        return reason;
    }
}
