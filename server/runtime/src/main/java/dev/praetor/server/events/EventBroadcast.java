package dev.praetor.server.events;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.RpcException;

/** Broadcasts small messages to every agent in the datacenter, including this one. Thread-safe. */
public interface EventBroadcast {

    /**
     * Sends a message without waiting for delivery.
     *
     * @param name the message name, such as {@code consul:event:deploy} for the user event {@code deploy}
     * @param payload must not be modified afterwards
     * @return fails with {@link RpcException} if the message is too large, in which case nothing is sent
     */
    Reply<Void> send(String name, byte[] payload);
}
