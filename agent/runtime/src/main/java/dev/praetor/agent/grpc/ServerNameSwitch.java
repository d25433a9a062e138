package dev.praetor.agent.grpc;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the server name in a TLS client hello, and then lets the caller set up the connection for that name. */
@SuppressWarnings("FutureReturnValueIgnored") // no need to wait for the close
final class ServerNameSwitch extends AbstractSniHandler<String> {

    private static final int MAX_HELLO_BYTES = 64 * 1024;

    private final Consumer<String> setUp;

    /** @param setUp adds the connection's handlers; receives an empty string if the client sent no name */
    ServerNameSwitch(Duration timeout, Consumer<String> setUp) {
        super(MAX_HELLO_BYTES, timeout.toMillis());
        this.setUp = setUp;
    }

    @Override
    protected Future<String> lookup(ChannelHandlerContext context, @Nullable String name) {
        return context.executor().newSucceededFuture(name == null ? "" : name);
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext context, @Nullable String name, Future<String> lookup) {
        setUp.accept(name == null ? "" : name);
        context.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
