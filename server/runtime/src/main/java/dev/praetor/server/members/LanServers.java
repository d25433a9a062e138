package dev.praetor.server.members;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The servers in the LAN pool, by node ID. The pool's thread rebuilds the map when a server changes; any thread may
 * read it.
 */
public final class LanServers implements ServerLinks.Directory, PoolListener {

    private final String datacenter;
    private final Supplier<List<Member>> members;
    private volatile Map<String, ServerMember> byId = Map.of();
    private volatile Map<String, String> rejections = Map.of();

    /**
     * @param members supplies the pool's current members
     */
    public LanServers(String datacenter, Supplier<List<Member>> members) {
        this.datacenter = datacenter;
        this.members = members;
    }

    /** Skips client events, which are the majority in a large pool. */
    @Override
    public void member(MemberEvent event) {
        if (event.member().tag("role").equals(Pools.SERVER_ROLE)
                || Advertisement.isReserved(event.member())
                || isKnown(event.member().name())) {
            refresh();
        }
    }

    private boolean isKnown(String member) {
        return byId.values().stream().anyMatch(server -> server.member().name().equals(member));
    }

    /** Rebuilds the map from the pool. Call this after opening the pool, before the first event arrives. */
    public void refresh() {
        Map<String, ServerMember> found = new HashMap<>();
        for (Member member : members.get()) {
            ServerMember server = ServerMember.ofPeer(member);
            if (server != null
                    && server.datacenter().equals(datacenter)
                    && !server.id().isEmpty()) {
                found.merge(server.id(), server, LanServers::preferAlive);
            }
        }
        Map<String, String> old = new HashMap<>();
        found.forEach((id, server) -> old.put(id, OldServers.rejection(server)));
        old.values().removeIf(String::isEmpty);
        // First, so that an old server never has an address without a rejection.
        rejections = Map.copyOf(old);
        byId = Map.copyOf(found);
    }

    /** A node that returns under another name appears twice. Prefers the live entry. */
    private static ServerMember preferAlive(ServerMember known, ServerMember other) {
        return known.status() == MemberStatus.ALIVE ? known : other;
    }

    @Override
    public void event(UserEvent event) {}

    @Override
    public @Nullable ServerAddress server(String nodeId) {
        ServerMember server = byId.get(nodeId);
        return server == null ? null : server.rpcAddress();
    }

    @Override
    public String rejection(String nodeId) {
        return rejections.getOrDefault(nodeId, "");
    }

    @Override
    public boolean hasServerAt(InetAddress address) {
        return byId.values().stream()
                .anyMatch(server -> address.equals(server.rpcAddress().address().getAddress()));
    }

    /** Returns the servers that are alive or have failed. */
    public List<ServerMember> present() {
        return byId.values().stream()
                .filter(server -> server.status() == MemberStatus.ALIVE || server.status() == MemberStatus.FAILED)
                .toList();
    }

    /** Returns whether any live server runs Consul instead of Praetor. */
    public boolean areConsul() {
        return alive().stream().anyMatch(server -> !PraetorTag.isSet(server.member()));
    }

    /** Returns the live servers that advertise themselves. */
    public List<ServerMember> alive() {
        List<ServerMember> alive = new ArrayList<>(byId.values());
        alive.removeIf(server -> server.status() != MemberStatus.ALIVE || Advertisement.isReserved(server.member()));
        return alive;
    }
}
