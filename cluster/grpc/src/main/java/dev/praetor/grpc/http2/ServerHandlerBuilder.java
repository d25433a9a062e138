package dev.praetor.grpc.http2;

import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;

/**
 * Configures Netty's HTTP/2 handler for the gRPC and HTTPS ports. Netty's own builder does not expose all limits. Its
 * defaults already close a connection that floods the server with empty DATA or small CONTINUATION frames.
 */
public final class ServerHandlerBuilder
        extends AbstractHttp2ConnectionHandlerBuilder<Http2ConnectionHandler, ServerHandlerBuilder> {

    /** The maximum concurrent streams per gRPC connection. A client agent opens one for each watched service. */
    private static final int MAX_STREAMS = 16_384;

    /** The streams that either side may reset per window. A client agent may cancel all of its calls at once. */
    private static final int MAX_RESETS = 16_384;

    private static final int RESET_WINDOW_SECONDS = 30;

    /** The maximum acknowledgements and resets queued for a client that is not reading. */
    private static final int QUEUED_CONTROL_FRAMES = 256;

    /** The largest table for compressing response headers, in bytes. Browsers ask for this size. */
    private static final long MAX_HEADER_TABLE = 64 * 1024;

    private ServerHandlerBuilder() {}

    /** Returns the handler for a new gRPC connection. */
    static Http2ConnectionHandler newHandler() {
        // RequestHeaders.isWellFormed validates the headers instead.
        return newHandler(MAX_STREAMS, RequestHeaders.MAX_BYTES, false);
    }

    /** Returns the handler for a new HTTPS connection. Its listener must call {@link #limitHeaderTable}. */
    public static Http2ConnectionHandler newHandler(int maxStreams, long maxHeaderBytes) {
        return newHandler(maxStreams, maxHeaderBytes, true);
    }

    private static Http2ConnectionHandler newHandler(int maxStreams, long maxHeaderBytes, boolean validateHeaders) {
        Http2Connection calls = new DefaultHttp2Connection(true);
        // The limit also applies to a client that never acknowledges the settings.
        calls.remote().maxActiveStreams(maxStreams);
        // The connection's window is refilled at once, so that a paused stream does not block the others.
        calls.local()
                .flowController(new DefaultHttp2LocalFlowController(
                        calls, DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
        // Streams have no priorities. Uniform distribution is cheaper than Netty's weighted default.
        calls.remote()
                .flowController(new DefaultHttp2RemoteFlowController(calls, new UniformStreamByteDistributor(calls)));
        return new ServerHandlerBuilder()
                .connection(calls)
                .frameListener(new Http2FrameAdapter())
                .validateHeaders(validateHeaders)
                .initialSettings(Http2Settings.defaultSettings()
                        .maxConcurrentStreams(maxStreams)
                        .maxHeaderListSize(maxHeaderBytes))
                .encoderEnforceMaxQueuedControlFrames(QUEUED_CONTROL_FRAMES)
                .decoderEnforceMaxRstFramesPerWindow(MAX_RESETS, RESET_WINDOW_SECONDS)
                // Netty responds to the message of each rejected call with a reset.
                .encoderEnforceMaxRstFramesPerWindow(MAX_RESETS, RESET_WINDOW_SECONDS)
                // A stopping server must not wait for streams that never end.
                .gracefulShutdownTimeoutMillis(0)
                .build();
    }

    /** Bounds the header table after the client's settings, which may allow gigabytes. */
    public static void limitHeaderTable(Http2ConnectionHandler handler) throws Http2Exception {
        Http2HeadersEncoder.Configuration headers =
                handler.encoder().configuration().headersConfiguration();
        if (headers.maxHeaderTableSize() > MAX_HEADER_TABLE) {
            headers.maxHeaderTableSize(MAX_HEADER_TABLE);
        }
    }

    @Override
    protected Http2ConnectionHandler build(
            Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
        return new Http2ConnectionHandler(decoder, encoder, settings) {};
    }
}
