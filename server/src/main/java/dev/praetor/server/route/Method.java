package dev.praetor.server.route;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.wire.Codec;

/**
 * An RPC method: its Consul name (such as "KVS.Apply"), rate class, routing, and request and response codecs.
 * {@link AllMethods} lists all methods.
 */
public record Method<Q, R>(
        String name,
        Feature feature,
        RateClass rateClass,
        Routing<Q> routing,
        Codec<Q> requestCodec,
        Codec<R> replyCodec) {}
