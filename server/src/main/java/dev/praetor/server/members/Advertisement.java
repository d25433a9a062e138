package dev.praetor.server.members;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this server shows itself in gossip as a Consul server. It must not while a real Consul server of the same datacenter is there: that server's
 * leader would add it to a log whose messages it does not understand, and clients would call it.
 *
 * <p>A server that is about to join others begins as reserved: it has a role that Consul does not know. When the first join is over and no foreign server was
 * found, it takes the role of a server. When a foreign server joins later, it goes back to reserved, until the last foreign server has left. The wide pool
 * needs another way: Consul ignores news of a member that is no server and would go on showing the old one. There this server leaves, and joins again later.
 *
 * <p>Both pools call it, each on its own thread; this object's lock guards its state.
 */
public final class Advertisement implements PoolListener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** A role that is neither a server's nor a client's to Consul, whose leader passes it over. */
    private static final String RESERVED_ROLE = "praetor-reserved";

    /** Where it shows itself. Called with the lock held; must not block. */
    public interface Stage {

        /** The members of both pools, at this moment. */
        List<Member> members();

        /** Says this in the local pool from now on. */
        void local(Map<String, String> tags);

        /** Is in the wide pool from now on, or not. */
        void wide(boolean present);
    }

    private final String datacenter;
    private final Stage stage;
    private Map<String, String> tags;
    private boolean shown;
    private boolean looked;
    private boolean alone = true;

    /**
     * Makes it; the pools are told nothing yet.
     *
     * @param tags what this server says of itself in the local pool when it shows itself
     * @param joins whether it is about to join others, and so begins reserved
     */
    public Advertisement(String datacenter, Map<String, String> tags, Stage stage, boolean joins) {
        this.datacenter = datacenter;
        this.tags = PraetorMark.on(tags);
        this.stage = stage;
        this.shown = !joins;
        this.looked = !joins;
    }

    /** What the local pool says first. */
    public synchronized Map<String, String> first() {
        return shown ? tags : reserved(tags);
    }

    private static Map<String, String> reserved(Map<String, String> tags) {
        Map<String, String> reserved = new TreeMap<>(tags);
        reserved.put("role", RESERVED_ROLE);
        return reserved;
    }

    /** The first attempt to join others of the local pool is over, whether it reached anybody or not. */
    public synchronized void joined() {
        looked = true;
        look();
    }

    /** Gossips the ID of this server's Raft cluster from now on. */
    public synchronized void cluster(String id) {
        Map<String, String> changed = new TreeMap<>(tags);
        changed.put(RaftClusters.TAG, id);
        tags = changed;
        stage.local(first());
    }

    /** In a large pool most members are clients, which change nothing. */
    @Override
    public synchronized void member(MemberEvent event) {
        if (!alone || event.member().tag("role").equals(ServerMember.ROLE)) {
            look();
        }
    }

    private void look() {
        List<ServerMember> foreign = ForeignServers.among(stage.members(), datacenter);
        boolean wasAlone = alone;
        alone = foreign.isEmpty();
        if (!alone && wasAlone) {
            ServerMember server = foreign.getFirst();
            LOG.atError()
                    .addKeyValue("server", server.name())
                    .addKeyValue("address", server.raftAddress())
                    .addKeyValue("datacenter", datacenter)
                    .log("a server of this datacenter is not Praetor's: this server begins no cluster, takes no"
                            + " members and does not show itself as a server until that one has left; give this"
                            + " server a datacenter or a cluster of its own, and move the data with a snapshot");
        }
        if (alone && !wasAlone) {
            LOG.info("the last server that is not Praetor's has left: this server shows itself again");
        }
        show(alone && looked);
        if (alone != wasAlone) {
            stage.wide(alone);
        }
    }

    private void show(boolean wanted) {
        if (wanted != shown) {
            shown = wanted;
            stage.local(first());
        }
    }

    @Override
    public void event(UserEvent event) {}
}
