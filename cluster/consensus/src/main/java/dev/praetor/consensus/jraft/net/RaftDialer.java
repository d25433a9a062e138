package dev.praetor.consensus.jraft.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

/** Connects to the server ports of other members. Thread-safe and non-blocking. */
@FunctionalInterface
public interface RaftDialer {

    /**
     * Connects, performs the TLS handshake if configured, and sends the Raft protocol byte (0x01).
     *
     * @param memberId the member expected at the address
     * @param address the {@code ip:port} of its server port
     * @param loop the event loop to register the channel with
     * @return the channel, with no handlers after TLS and nothing read yet; fails if the connection cannot be
     *     established
     */
    Future<Channel> dial(String memberId, String address, EventLoop loop);
}
