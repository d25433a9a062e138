package dev.praetor.base.log;

import dev.praetor.base.socket.DatagramSocketFile;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A connection to a syslog daemon, whose Unix socket is a datagram or a stream socket. Used by one thread. */
sealed interface SyslogConnection {

    /** Sends one message; waits while the daemon has no room for it. */
    void send(byte[] message) throws IOException, InterruptedException;

    void close();

    /** Connects with the socket type that the daemon listens with. */
    static SyslogConnection open(String path) throws IOException, InterruptedException {
        try {
            return new Datagrams(DatagramSocketFile.connect(path));
        } catch (IOException notDatagrams) {
            return new Stream(SocketChannel.open(UnixDomainSocketAddress.of(path)));
        }
    }

    /** One message per datagram. */
    record Datagrams(DatagramSocketFile socket) implements SyslogConnection {

        @Override
        public void send(byte[] message) throws IOException, InterruptedException {
            socket.send(message);
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    /** Messages separated by newlines. */
    record Stream(SocketChannel channel) implements SyslogConnection {

        @Override
        public void send(byte[] message) throws IOException {
            write(message);
            // A message that was truncated has lost its newline.
            if (message[message.length - 1] != '\n') {
                write(new byte[] {'\n'});
            }
        }

        private void write(byte[] bytes) throws IOException {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException ignored) {
                // The connection is not used again, and this is the log that would report it.
            }
        }
    }
}
