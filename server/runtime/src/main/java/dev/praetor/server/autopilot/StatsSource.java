package dev.praetor.server.autopilot;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.server.feature.VersionGate;
import dev.praetor.server.route.PeerCalls;
import java.time.Duration;
import java.util.List;

/** Fetches the status of other servers. Thread-safe. */
@FunctionalInterface
public interface StatsSource {

    /**
     * A server's response to a poll.
     *
     * @param missingFeatures the features in use that it does not support
     */
    record Report(ServerStats stats, List<String> missingFeatures) {}

    /** Fetches a server's status. Completes or fails within the timeout. */
    Reply<Report> fetch(KnownServer server, Duration timeout);

    /** Returns a source that calls each server's RPC port. */
    static StatsSource over(PeerCalls peers) {
        return (server, timeout) -> peers.call(server.id(), StatusMethods.RAFT_STATS, Nothing.INSTANCE, timeout)
                .map(reported -> new Report(ServerStats.of(reported), List.of()));
    }

    /** Returns a source for a standalone server. Every request fails. */
    static StatsSource noPeers() {
        return (server, timeout) -> Reply.failed(new IllegalStateException("a standalone server has no peers"));
    }

    /** Returns a source that also checks, concurrently, that each server supports the features in use. */
    default StatsSource withFeatures(VersionGate gate) {
        return (server, timeout) -> {
            Reply<List<String>> missing = gate.missingFeatures(server.id());
            return fetch(server, timeout).then(report -> missing.map(names -> new Report(report.stats(), names)));
        };
    }
}
