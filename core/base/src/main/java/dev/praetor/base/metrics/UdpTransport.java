package dev.praetor.base.metrics;

import dev.praetor.base.go.GoHosts;
import dev.praetor.base.socket.Dial;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/**
 * Sends each packet as a datagram, which is silently lost if nothing listens. The host is resolved on the first send.
 */
final class UdpTransport implements Transport {

    private final String host;
    private final int port;
    private @Nullable DatagramChannel channel;

    UdpTransport(String host, int port) {
        this.host = host;
        this.port = port;
    }

    @Override
    public void send(byte[] packet) throws IOException {
        DatagramChannel open = channel;
        if (open == null) {
            open = DatagramChannel.open();
            try {
                open.connect(Dial.destination(GoHosts.lookup(host, port)));
            } catch (IOException e) {
                open.close();
                throw e;
            }
            channel = open;
        }
        try {
            open.write(ByteBuffer.wrap(packet));
        } catch (PortUnreachableException failure) {
            // An earlier packet found no listener, but one may start later.
        }
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
