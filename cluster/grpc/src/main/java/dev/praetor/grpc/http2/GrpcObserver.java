package dev.praetor.grpc.http2;

/** Observes one side of gRPC connections. Called on event loops, so implementations are thread-safe and fast. */
public interface GrpcObserver {

    GrpcObserver NONE = new GrpcObserver() {};

    default void connectionOpened() {}

    default void connectionClosed() {}

    /** Called for every call, unary or streaming. */
    default void callStarted() {}

    /** Called on a server when a streaming call starts. */
    default void streamOpened() {}

    default void streamClosed() {}
}
