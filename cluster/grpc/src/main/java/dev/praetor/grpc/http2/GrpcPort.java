package dev.praetor.grpc.http2;

import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Status;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ChannelTakeover;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import java.nio.charset.StandardCharsets;

/** Serves gRPC on the connections of a port. Can be used from any event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
public final class GrpcPort implements ChannelTakeover {

    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;

    private final PortBudget budget;
    private final Methods methods;
    private final GrpcLimits limits;
    private final GrpcObserver observer;

    public GrpcPort(Methods methods, GrpcLimits limits) {
        this(methods, limits, GrpcObserver.NONE);
    }

    public GrpcPort(Methods methods, GrpcLimits limits, GrpcObserver observer) {
        this.observer = observer;
        this.methods = methods;
        this.limits = limits;
        this.budget = new PortBudget(limits);
    }

    /** Returns the estimated memory in bytes that connections and their calls hold. */
    public long memoryInUse() {
        return budget.used();
    }

    @Override
    public void takeOver(Channel channel, CallOrigin origin) {
        String client = PortBudget.clientOf(origin.address());
        Status rejection = budget.connect(client, ConnectionMemory.IDLE);
        if (rejection != null) {
            reject(channel, rejection.message());
            return;
        }
        ConnectionMemory memory = new ConnectionMemory(budget, client);
        observer.connectionOpened();
        channel.closeFuture().addListener(_ -> {
            memory.close();
            observer.connectionClosed();
        });
        Http2ConnectionHandler handler = ServerHandlerBuilder.newHandler();
        DataFrames frames = new DataFrames();
        channel.pipeline().addLast(frames, handler, new WriteBacklog(memory), new CloseOnError());
        ServerConnection connection = new ServerConnection(
                handler, frames, channel.pipeline().context(handler), methods, limits, memory, origin);
        handler.decoder().frameListener(new ObservedCalls(connection, handler.connection(), methods, observer));
        handler.connection().addListener(connection);
        connection.start();
    }

    /**
     * Sends the server preface and a GOAWAY frame with the reason, then closes the connection without waiting for the
     * client.
     */
    private static void reject(Channel channel, String reason) {
        byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        ByteBuf frames = channel.alloc().buffer();
        frameHeader(frames, SETTINGS, 0);
        frameHeader(frames, GOAWAY, 2 * Integer.BYTES + text.length);
        frames.writeInt(0).writeInt((int) Http2Error.ENHANCE_YOUR_CALM.code()).writeBytes(text);
        channel.pipeline().addLast(new CloseOnError());
        channel.writeAndFlush(frames);
        channel.close();
    }

    private static void frameHeader(ByteBuf out, int type, int length) {
        out.writeMedium(length).writeByte(type).writeByte(0).writeInt(0);
    }
}
