package dev.praetor.base.metrics;

import dev.praetor.base.socket.DatagramSocketFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Sends each packet to a Unix datagram socket. Reconnects after a failure, because a restart replaces the socket. */
final class SocketFileTransport implements Transport {

    private final String path;
    private volatile @Nullable DatagramSocketFile socket;

    SocketFileTransport(String path) {
        this.path = path;
    }

    @Override
    public void send(byte[] packet) throws IOException, InterruptedException {
        try {
            DatagramSocketFile open = socket;
            if (open == null) {
                open = DatagramSocketFile.connect(path);
                socket = open;
            }
            open.send(packet);
        } catch (IOException | InterruptedException failure) {
            close();
            throw failure;
        }
    }

    @Override
    public void close() {
        DatagramSocketFile open = socket;
        socket = null;
        if (open != null) {
            open.close();
        }
    }
}
