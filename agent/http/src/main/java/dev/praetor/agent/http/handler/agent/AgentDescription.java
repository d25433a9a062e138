package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.catalog.Coord;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Describes the agent, apart from its services and checks. Thread-safe; the values may change at run time. */
public interface AgentDescription {

    NodeIdentity node();

    String primaryDatacenter();

    boolean server();

    /** Returns the gossip pools. Only for handlers wrapped in {@link GossipReadyGate}. */
    Pools pools();

    /**
     * Returns the network coordinate, or {@code null} if coordinates are disabled. Only for handlers wrapped in
     * {@link GossipReadyGate}.
     */
    @Nullable
    Coord coordinate();

    /** The effective configuration as a JSON object (config.md section 11), without secrets. */
    Reply<byte[]> debugConfig();

    /**
     * Returns the statistics by section, as {@code consul info} prints them. Only for handlers wrapped in
     * {@link GossipReadyGate}.
     */
    SortedMap<String, SortedMap<String, String>> stats();

    /** Returns the plaintext and TLS gRPC ports. A value below 1 means disabled. */
    Map.Entry<Integer, Integer> grpcPorts();
}
