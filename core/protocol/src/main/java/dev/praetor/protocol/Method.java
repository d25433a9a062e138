package dev.praetor.protocol;

import dev.praetor.model.wire.Codec;

/**
 * The declaration of an RPC method. Dispatch, ACL enforcement, rate limits and metrics are all driven by it, so nothing
 * else lists methods by name.
 *
 * @param name Consul's name for the method, such as {@code KVS.Apply}
 * @param permissions the ACL permissions that affect a call
 * @param rateClass the rate limit that a call counts against
 * @param metrics the metrics that a call updates
 * @param routing which server handles a call, and where its token is
 */
public record Method<Q, R>(
        String name,
        PermissionRules<Q> permissions,
        RateClass rateClass,
        MethodMetrics metrics,
        Routing<Q> routing,
        Codec<Q> requestCodec,
        Codec<R> replyCodec) {

    public Method {
        // A call without a token runs with unlimited permissions, so its rules would never deny anything.
        if (routing.token() == null && !permissions.rules().isEmpty()) {
            throw new IllegalArgumentException(name + " declares permissions, but its routing extracts no token");
        }
        if (routing.resolvesOwnToken()
                && !permissions.rules().stream()
                        .allMatch(rule -> rule instanceof PermissionRule.Checked<?>
                                || rule instanceof PermissionRule.Filtered<?>)) {
            throw new IllegalArgumentException(
                    name + " resolves its own token, so it must check its permissions itself");
        }
    }

    /** Declares a method that has no metrics of its own. */
    public Method(
            String name,
            PermissionRules<Q> permissions,
            RateClass rateClass,
            Routing<Q> routing,
            Codec<Q> requestCodec,
            Codec<R> replyCodec) {
        this(name, permissions, rateClass, MethodMetrics.NONE, routing, requestCodec, replyCodec);
    }
}
