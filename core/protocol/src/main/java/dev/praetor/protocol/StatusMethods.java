package dev.praetor.protocol;

import dev.praetor.model.operator.RaftStats;
import dev.praetor.model.operator.RaftStatsCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The {@code Status.*} RPC methods (wire-rpc.md section 5). */
public final class StatusMethods {

    /** Checks that a server responds. */
    public static final Method<Nothing, Nothing> PING = new Method<>(
            "Status.Ping",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.<Nothing>open(request -> "").harmlessToRepeat(),
            new NothingCodec(),
            new NothingCodec());

    /** Returns the leader's address, or an empty string if there is no leader. */
    public static final Method<DCSpecificRequest, String> LEADER = new Method<>(
            "Status.Leader",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.<DCSpecificRequest>open(DCSpecificRequest::datacenter).harmlessToRepeat(),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Returns the addresses of the Raft peers. */
    public static final Method<DCSpecificRequest, List<String>> PEERS = new Method<>(
            "Status.Peers",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.<DCSpecificRequest>open(DCSpecificRequest::datacenter).harmlessToRepeat(),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.list(Codecs.STRING));

    /** Returns the Raft stats of the receiving server. */
    public static final Method<Nothing, RaftStats> RAFT_STATS = new Method<>(
            "Status.RaftStats",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.open(request -> ""),
            new NothingCodec(),
            RaftStatsCodec.INSTANCE);

    private StatusMethods() {}
}
