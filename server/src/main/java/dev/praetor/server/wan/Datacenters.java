package dev.praetor.server.wan;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.route.DatacenterCalls;
import java.util.List;
import java.util.TreeMap;

/**
 * The servers of other datacenters according to the WAN pool. A datacenter is known until its last server leaves.
 * Thread-safe.
 */
public final class Datacenters implements PoolListener {

    private final String datacenter;

    @GuardedBy("this")
    private final TreeMap<String, ServerRing> others = new TreeMap<>();

    /**
     * @param datacenter the local datacenter, which is excluded
     */
    public Datacenters(String datacenter) {
        this.datacenter = datacenter;
    }

    /** Adds the pool's existing members. */
    void addMembers(List<Member> members) {
        for (Member member : members) {
            if (member.status() != MemberStatus.LEFT) {
                member(new MemberEvent(MemberEvent.Kind.UPDATED, member));
            }
        }
    }

    @Override
    public synchronized void member(MemberEvent event) {
        ServerMember server = ServerMember.of(event.member());
        if (server == null || server.datacenter().equals(datacenter)) {
            return;
        }
        ServerRing ring = others.computeIfAbsent(server.datacenter(), name -> new ServerRing());
        switch (event.kind()) {
            case JOINED, UPDATED -> ring.put(server);
            case FAILED -> ring.failed(server.name());
            case LEFT, REAPED -> ring.remove(server.name());
        }
        if (ring.isEmpty()) {
            others.remove(server.datacenter());
        }
    }

    @Override
    public void event(UserEvent event) {}

    /**
     * Returns the server to use in a datacenter.
     *
     * @throws RpcException if none is known or none has responded recently
     */
    synchronized ServerAddress server(String name) {
        ServerRing ring = others.get(name);
        if (ring == null) {
            throw new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, DatacenterCalls.NO_PATH);
        }
        if (ring.isUnresponsive()) {
            throw new RpcException("Remote DC has no server currently reachable");
        }
        return ring.first();
    }

    /** Returns whether none of a datacenter's servers has responded recently. */
    synchronized boolean isUnresponsive(String name) {
        ServerRing ring = others.get(name);
        return ring != null && ring.isUnresponsive();
    }

    /** Records a failed RPC to a server. */
    synchronized void failed(ServerAddress server) {
        ServerRing ring = others.get(server.datacenter());
        if (ring != null) {
            ring.failed(server);
        }
    }

    /** Records that a server responded. */
    synchronized void markResponsive(ServerAddress server) {
        ServerRing ring = others.get(server.datacenter());
        if (ring != null) {
            ring.prefer(server);
        }
    }

    /** Records that none of a datacenter's servers responded. */
    synchronized void markUnresponsive(String name) {
        ServerRing ring = others.get(name);
        if (ring != null) {
            ring.markUnresponsive();
        }
    }

    /** Returns a datacenter's servers in order of preference. */
    synchronized List<ServerAddress> servers(String name) {
        ServerRing ring = others.get(name);
        return ring == null ? List.of() : ring.all();
    }

    /** Returns the sorted names of all other datacenters. */
    public synchronized List<String> names() {
        return List.copyOf(others.keySet());
    }
}
