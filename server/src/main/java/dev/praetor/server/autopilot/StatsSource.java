package dev.praetor.server.autopilot;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.ServerLinks;
import dev.praetor.server.route.Methods;
import dev.praetor.server.route.Nothing;
import dev.praetor.server.route.PeerClient;
import java.time.Duration;

/** Fetches Raft stats from other servers. Thread-safe. */
@FunctionalInterface
public interface StatsSource {

    /** Fetches a server's stats. Completes or fails within the timeout. */
    Reply<RaftStats> ask(KnownServer server, Duration timeout);

    /** Returns a source that calls each server's RPC port. */
    static StatsSource over(ServerLinks links) {
        PeerClient client = new PeerClient(links.calls());
        return (server, timeout) -> {
            ServerAddress address = links.servers().server(server.id());
            return address == null
                    ? Reply.failed(new IllegalStateException("server address is unknown"))
                    : client.call(address, Methods.STATUS_RAFT_STATS, Nothing.INSTANCE, timeout);
        };
    }

    /** Returns a source for a standalone server. Every request fails. */
    static StatsSource nobody() {
        return (server, timeout) -> Reply.failed(new IllegalStateException("a standalone server has no peers"));
    }
}
