package dev.praetor.server.route;

import dev.praetor.model.wire.Codec;

/**
 * A method of the server's RPC: its name as in Consul ("KVS.Apply"), its rate limit, who may answer its requests, and the codecs of request and reply.
 * {@link AllMethods} lists them.
 */
public record Method<Q, R>(
        String name, RateClass rateClass, Routing<Q> routing, Codec<Q> requestCodec, Codec<R> replyCodec) {}
