package dev.praetor.agent.cluster;

import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.members.ServerMember;

/** Signals that failed RPCs are worth retrying, because a server joined the LAN pool, recovered or became leader. */
public final class ServerArrivals implements PoolListener {

    private final Runnable onArrival;

    /** @param onArrival runs on the pool's thread, so it must not block */
    public ServerArrivals(Runnable onArrival) {
        this.onArrival = onArrival;
    }

    /** A starting server may advertise its role later, in an update. */
    @Override
    public void member(MemberEvent event) {
        boolean appeared = event.kind() == MemberEvent.Kind.JOINED || event.kind() == MemberEvent.Kind.UPDATED;
        if (appeared && ServerMember.of(event.member()) != null) {
            onArrival.run();
        }
    }

    @Override
    public void event(UserEvent event) {
        if (event.name().equals(EventNames.NEW_LEADER)) {
            onArrival.run();
        }
    }
}
