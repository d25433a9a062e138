package dev.praetor.server.members;

import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs servers joining and leaving on a client agent, using Consul's messages. */
public record ClientLog() implements PoolListener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    @Override
    public void member(MemberEvent event) {
        ServerMember server = ServerMember.of(event.member());
        if (server == null) {
            return;
        }
        OldServers.report(event);
        String action = switch (event.kind()) {
            case JOINED, UPDATED -> "adding";
            case LEFT, FAILED, REAPED -> "removing";
        };
        LOG.atInfo().addKeyValue("server", server.description()).log("{} server", action);
    }

    @Override
    public void event(UserEvent event) {}
}
