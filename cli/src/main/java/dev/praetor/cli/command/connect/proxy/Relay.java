package dev.praetor.cli.command.connect.proxy;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies bytes between two sockets. */
final class Relay {

    private static final Logger LOG = LoggerFactory.getLogger("connect.proxy");

    private Relay() {}

    /** Blocks until both directions have ended. The end of one direction is passed on as a half-close. */
    static void run(Socket a, Socket b) throws InterruptedException {
        Thread back = Thread.startVirtualThread(() -> copy(b, a));
        copy(a, b);
        back.join();
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("connection ended");
            close(from);
            close(to);
        }
    }

    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("failed to close a socket");
        }
    }
}
