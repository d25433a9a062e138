package dev.praetor.agent.stream;

import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.http2.ClientConnection;

/** Opens the streams of an agent's views. Thread-safe. */
public interface Subscriptions extends AutoCloseable {

    /** Sends a framed request. Every failure is reported as the end of the stream, possibly before this returns. */
    ClientConnection.CallHandle subscribe(byte[] request, ResponseListener events);

    @Override
    void close();
}
