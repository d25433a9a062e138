package dev.praetor.grpc.http2;

import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;

/** Configures Netty's HTTP/2 handler for the server side. Netty's own builder does not expose all limits. */
final class ServerHandlerBuilder
        extends AbstractHttp2ConnectionHandlerBuilder<Http2ConnectionHandler, ServerHandlerBuilder> {

    /** Calls under way on a connection; a client agent has one for each service that somebody watches through it. */
    private static final int CALLS = 16_384;

    private static final int RESET_WINDOW_SECONDS = 30;

    /** Acknowledgements and resets that may wait for a client that does not read. */
    private static final int QUEUED_CONTROL_FRAMES = 256;

    private ServerHandlerBuilder() {}

    /** Returns the handler for a new connection. */
    static Http2ConnectionHandler newHandler() {
        Http2Connection calls = new DefaultHttp2Connection(true);
        // Calls have no priorities: each takes its turn, which costs less than Netty's own rule.
        calls.remote()
                .flowController(new DefaultHttp2RemoteFlowController(calls, new UniformStreamByteDistributor(calls)));
        return new ServerHandlerBuilder()
                .connection(calls)
                .frameListener(new Http2FrameAdapter())
                .initialSettings(Http2Settings.defaultSettings()
                        .maxConcurrentStreams(CALLS)
                        .maxHeaderListSize(RequestHeaders.LARGEST))
                .encoderEnforceMaxQueuedControlFrames(QUEUED_CONTROL_FRAMES)
                // A client agent may give up all its calls at once.
                .decoderEnforceMaxRstFramesPerWindow(CALLS, RESET_WINDOW_SECONDS)
                // Netty responds to the message of each rejected call with a reset.
                .encoderEnforceMaxRstFramesPerWindow(CALLS, RESET_WINDOW_SECONDS)
                // A server that is stopped does not wait for streams that never end.
                .gracefulShutdownTimeoutMillis(0)
                .build();
    }

    @Override
    protected Http2ConnectionHandler build(
            Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
        return new Http2ConnectionHandler(decoder, encoder, settings) {};
    }
}
