package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.SESSION;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;

import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequestCodec;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.request.SessionSpecificRequestCodec;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.session.IndexedSessionsCodec;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.session.SessionRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The {@code Session.*} RPC methods (wire-rpc.md section 5). */
public final class SessionMethods {

    /** Creates a session and returns its ID, or destroys a session. */
    public static final Method<SessionRequest, String> APPLY = new Method<>(
            "Session.Apply",
            PermissionRules.of(check(SESSION, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("session.apply"),
            Routing.ticketedWrite(),
            SessionRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Reads a session, if it exists. */
    public static final Method<SessionSpecificRequest, IndexedSessions> GET = new Method<>(
            "Session.Get",
            PermissionRules.of(filter(SESSION)),
            RateClass.READ,
            Routing.read(),
            SessionSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    /** Lists all sessions. */
    public static final Method<SessionSpecificRequest, IndexedSessions> LIST = new Method<>(
            "Session.List",
            PermissionRules.of(filter(SESSION)),
            RateClass.READ,
            Routing.read(),
            SessionSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    /** Lists a node's sessions. */
    public static final Method<NodeSpecificRequest, IndexedSessions> NODE_SESSIONS = new Method<>(
            "Session.NodeSessions",
            PermissionRules.of(filter(SESSION)),
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    /** Resets a session's TTL. Returns no session if the ID is unknown. */
    public static final Method<SessionSpecificRequest, IndexedSessions> RENEW = new Method<>(
            "Session.Renew",
            PermissionRules.of(check(SESSION, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("session.renew"),
            Routing.<SessionSpecificRequest>sideEffectRead().harmlessToRepeat(),
            SessionSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    private SessionMethods() {}
}
