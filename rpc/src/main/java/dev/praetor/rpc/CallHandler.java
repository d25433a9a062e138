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
}
