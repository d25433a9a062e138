package dev.praetor.agent.cluster;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.heartbeat.AdvertisedServer;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.RelayedEvent;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.members.ServerTags;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;

/**
 * What an agent without gossip knows from the responses to its heartbeats: the servers and the events. It publishes them
 * as a gossip pool would. Owned by the sender's executor, except that any thread may read the servers.
 */
final class HeartbeatView {

    /** Twice as many as a server keeps, so that no server can repeat an event that was forgotten here. */
    private static final int MAX_SEEN_EVENTS = 512;

    private final String node;
    private final PoolListener listener;
    private final SequencedSet<RelayedEvent> seen = new LinkedHashSet<>();

    private volatile List<Member> servers = List.of();
    private volatile long eventTime;

    private List<Member> advertised = List.of();
    private long joinIndex;

    HeartbeatView(String node, PoolListener listener) {
        this.node = node;
        this.listener = listener;
    }

    List<Member> servers() {
        return servers;
    }

    /** Returns the Lamport time of the latest event. */
    long eventTime() {
        return eventTime;
    }

    void update(HeartbeatResponse response) {
        // A server that has just started may not advertise even itself yet.
        if (!orEmpty(response.servers()).isEmpty()) {
            advertised = orEmpty(response.servers()).stream()
                    .map(HeartbeatView::member)
                    .toList();
        }
        setServers(advertised);
        orEmpty(response.events()).forEach(this::deliver);
        if (response.status() == HeartbeatAgent.ALIVE && response.statusIndex() != joinIndex) {
            if (joinIndex != 0) {
                // The agent had failed, so its node may have been removed. This event starts a full sync.
                listener.event(new UserEvent(EventNames.REMOVAL, node.getBytes(StandardCharsets.UTF_8), 0, false));
            }
            joinIndex = response.statusIndex();
        }
    }

    /** Marks all servers as failed until the next response. */
    void disconnected() {
        setServers(advertised.stream()
                .map(server -> server.with(MemberStatus.FAILED))
                .toList());
    }

    private static Member member(AdvertisedServer server) {
        return ServerTags.member(
                        server.name(),
                        new InetSocketAddress(GoAddress.of(server.address()), server.port()),
                        Objects.requireNonNullElse(server.tags(), Map.of()))
                .with(server.alive() ? MemberStatus.ALIVE : MemberStatus.FAILED);
    }

    private void setServers(List<Member> next) {
        Map<String, Member> previous = new HashMap<>();
        servers.forEach(server -> previous.put(server.name(), server));
        servers = next;
        for (Member server : next) {
            Member before = previous.remove(server.name());
            if (before == null || before.status() != server.status()) {
                listener.member(new MemberEvent(
                        server.status() == MemberStatus.ALIVE ? MemberEvent.Kind.JOINED : MemberEvent.Kind.FAILED,
                        server));
            } else if (!before.equals(server)) {
                listener.member(new MemberEvent(MemberEvent.Kind.UPDATED, server));
            }
        }
        previous.values()
                .forEach(gone -> listener.member(new MemberEvent(MemberEvent.Kind.LEFT, gone.with(MemberStatus.LEFT))));
    }

    private void deliver(RelayedEvent event) {
        if (!seen.add(event)) {
            return;
        }
        if (seen.size() > MAX_SEEN_EVENTS) {
            seen.removeFirst();
        }
        eventTime = event.time();
        listener.event(new UserEvent(event.name(), event.payload().array(), event.time(), false));
    }
}
