package dev.praetor.server.route;

/**
 * The cache key for the RPC encoding of a response, including its metadata. Equal responses encode to the same bytes.
 *
 * @param method identifies the response type
 */
record RpcEncodingKey(String method, Object reply) {

    /** Ignores the response, which may be large and is usually identical for all readers of a result. */
    @Override
    public int hashCode() {
        return method.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RpcEncodingKey key && method.equals(key.method) && reply.equals(key.reply);
    }
}
