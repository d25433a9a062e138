package dev.praetor.rpc.client;

import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.stream.SnapshotChannel;
import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Opens snapshot connections to other servers. Blocks, so call it on a virtual thread. */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class SnapshotDialer {

    private final Dialer dialer;

    public SnapshotDialer(Dialer dialer) {
        this.dialer = dialer;
    }

    /**
     * Opens an exchange. The caller writes the request, followed by the snapshot for a restore, and closes the output.
     * It then reads the response with {@link SnapshotExchange#readValue}, followed by the snapshot for a save, and
     * closes the exchange.
     *
     * @throws CallFailedException if the connection fails, in which case the server did nothing
     */
    public SnapshotExchange open(ServerAddress server) throws CallFailedException {
        CompletableFuture<SnapshotExchange> opened = new CompletableFuture<>();
        dialer.dial(server, PortProtocol.SNAPSHOT, new DialListener() {
            @Override
            public void connected(Channel channel) {
                SnapshotChannel exchange = SnapshotChannel.over(channel, new CallOrigin(server.address(), false));
                if (!opened.complete(exchange)) {
                    exchange.close();
                }
            }

            @Override
            public void failed(CallFailedException cause) {
                opened.completeExceptionally(cause);
            }
        });
        try {
            return opened.get();
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            opened.completeExceptionally(cause);
            throw CallFailedException.unconnected("interrupted", cause);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof CallFailedException cause) {
                throw cause;
            }
            throw CallFailedException.unconnected(String.valueOf(failed.getMessage()), failed);
        }
    }
}
