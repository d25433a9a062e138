package dev.praetor.migration.standby;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MigrationMethods;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.StatusMethods;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides whether a request is held, and whether it may be repeated. */
enum CallKind {
    /** Any server responds, without a leader. */
    STALE_READ,
    READ,
    /** A request that may have side effects. */
    WRITE;

    /** @param method null if Praetor does not know the method */
    static CallKind of(@Nullable Method<?, ?> method, @Nullable QueryOptions options) {
        if (method == null) {
            return options != null && options.minQueryIndex() != 0 ? READ : WRITE;
        }
        Routing<?> routing = method.routing();
        if (routing.kind() == Routing.Kind.THIS_SERVER && routing.token() == null) {
            return STALE_READ;
        }
        if (routing.options() == null || options == null) {
            return WRITE;
        }
        return options.allowStale() && !options.requireConsistent() ? STALE_READ : READ;
    }

    /**
     * Classifies a gRPC call. Every server serves subscriptions from its own state. Other calls wait during a hold,
     * because a fenced server would forward them back here. The relay never repeats a call, so none counts as a write.
     */
    static CallKind ofGrpc(String method, Map<String, String> metadata) {
        boolean stale =
                "true".equals(metadata.get("allow-stale")) && !"true".equals(metadata.get("require-consistent"));
        return stale || method.endsWith("/Subscribe") || method.endsWith("/WatchRoots") ? STALE_READ : READ;
    }

    /** Returns whether a method concerns Praetor's own cluster, and so is neither relayed nor held. */
    static boolean isOwn(Method<?, ?> method) {
        return MigrationMethods.includes(method)
                || method.equals(StatusMethods.PING)
                || method.equals(StatusMethods.RAFT_STATS)
                || (method.name().startsWith("Praetor.") && method.routing().kind() != Routing.Kind.LEADER);
    }
}
