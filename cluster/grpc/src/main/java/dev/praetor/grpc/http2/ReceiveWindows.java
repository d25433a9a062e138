package dev.praetor.grpc.http2;

import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.List;

/** Flow control for streams that receive bulk data. The default window limits a stream to 64 KiB per round trip. */
public final class ReceiveWindows {

    static final int LARGE_BYTES = 1 << 20;

    private ReceiveWindows() {}

    /** Raises the receive windows of a stream and of its connection to {@link #LARGE_BYTES}. */
    public static void enlarge(Http2ConnectionHandler handler, Http2Stream stream) throws Http2Exception {
        Http2LocalFlowController windows = handler.decoder().flowController();
        for (Http2Stream each : List.of(handler.connection().connectionStream(), stream)) {
            windows.incrementWindowSize(each, LARGE_BYTES - windows.initialWindowSize(each));
        }
    }
}
