package dev.praetor.rpc.client;

import dev.praetor.rpc.CallFailedException;
import io.netty.channel.Channel;

/** Receives the result of a dial. Exactly one method is called, once, on the connection's event loop. */
public interface DialListener {

    /**
     * Called after connecting, completing any TLS handshake and writing the protocol byte. Handlers appended to the
     * pipeline before this returns see all inbound bytes. Data written here is sent together with the protocol byte.
     * The listener now owns the connection.
     */
    void connected(Channel channel);

    /** Called when the dial fails. The server received nothing that it could act on. */
    void failed(CallFailedException cause);
}
