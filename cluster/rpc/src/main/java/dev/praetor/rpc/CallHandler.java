package dev.praetor.rpc;

import dev.praetor.base.reply.Reply;

/**
 * Handles the RPCs that arrive at the server port. Runs on event loops and must not block. Calls on one stream are
 * sequential; calls on different streams are concurrent.
 */
@FunctionalInterface
public interface CallHandler {

    /**
     * Handles one call.
     *
     * @param method the method name as sent, such as {@code KVS.Get}
     * @param body the argument, exactly one msgpack value; owned by the handler
     * @return the response, exactly one msgpack value. If it fails, the message is sent as the call's error and the
     *     stream stays usable. It is canceled if the stream or connection closes first
     */
    Reply<byte[]> call(String method, byte[] body, CallOrigin origin);

    /** Returns whether a method may run twice, so that its caller can be told to retry if the response is dropped. */
    default boolean isRepeatable(String method) {
        return false;
    }
}
