package dev.praetor.grpc.http2;

import dev.praetor.grpc.Methods;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

/** Reports the calls on a server connection to an observer. Confined to the connection's event loop. */
final class ObservedCalls extends Http2FrameListenerDecorator {

    private final Http2Connection connection;
    private final Methods methods;
    private final GrpcObserver observer;

    /** Whether a call is streaming; unset until its headers have arrived. */
    private final Http2Connection.PropertyKey streaming;

    ObservedCalls(Http2FrameListener next, Http2Connection connection, Methods methods, GrpcObserver observer) {
        super(next);
        this.connection = connection;
        this.methods = methods;
        this.observer = observer;
        this.streaming = connection.newKey();
        connection.addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                if (Boolean.TRUE.equals(stream.getProperty(streaming))) {
                    observer.streamClosed();
                }
            }
        });
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        Http2Stream stream = connection.stream(id);
        if (stream != null && stream.getProperty(streaming) == null) {
            boolean isStreaming = isStreaming(String.valueOf(headers.path()));
            stream.setProperty(streaming, isStreaming);
            observer.callStarted();
            if (isStreaming) {
                observer.streamOpened();
            }
        }
        super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
    }

    /** Unary and server-streaming methods have the same handler type, so Consul's naming tells them apart. */
    private boolean isStreaming(String path) {
        Methods.Entry method = methods.find(path);
        return method instanceof Methods.BidiStream
                || (method != null && (path.contains("/Watch") || path.endsWith("/Subscribe")));
    }
}
