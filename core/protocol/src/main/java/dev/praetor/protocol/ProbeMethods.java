package dev.praetor.protocol;

import dev.praetor.model.probe.ProbeReports;
import dev.praetor.model.probe.ProbeReportsCodec;
import dev.praetor.model.probe.ProbeSession;
import dev.praetor.model.probe.ProbeSessionCodec;
import dev.praetor.model.probe.ProbeSync;
import dev.praetor.model.probe.ProbeSyncCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;

/**
 * The RPC methods with which the leader runs checks on other servers. They take no token. A server accepts orders only
 * in a session that its Raft leader has confirmed, and results travel only in responses to the leader's own calls.
 */
public final class ProbeMethods {

    /** Replaces the receiver's session with an empty one, after calling {@link #CONFIRM} on its leader. */
    public static final Method<ProbeSession, Boolean> OPEN =
            betweenServers("Praetor.OpenProbes", ProbeSessionCodec.INSTANCE, Codecs.BOOL);

    /** Returns whether the receiver is opening this session. */
    public static final Method<ProbeSession, Boolean> CONFIRM =
            betweenServers("Praetor.ConfirmProbes", ProbeSessionCodec.INSTANCE, Codecs.BOOL);

    /** Starts and stops checks, and returns new results. Not idempotent: after a failure, open a new session. */
    public static final Method<ProbeSync, ProbeReports> SYNC =
            betweenServers("Praetor.SyncProbes", ProbeSyncCodec.INSTANCE, ProbeReportsCodec.INSTANCE);

    private ProbeMethods() {}

    private static <Q, R> Method<Q, R> betweenServers(String name, Codec<Q> request, Codec<R> response) {
        return new Method<>(name, PermissionRules.none(), RateClass.EXEMPT, Routing.open(_ -> ""), request, response);
    }
}
