package dev.praetor.interop.migration;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;

/** Forwards TCP connections on virtual threads. */
final class Relays {

    private Relays() {}

    /** Handles each connection on its own thread until the listener closes. Returns at once. */
    static void serve(ServerSocket listener, Consumer<Socket> handler) {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket caller = listener.accept();
                    Thread.startVirtualThread(() -> handler.accept(caller));
                }
            } catch (IOException closed) {
                // The test has ended.
            }
        });
    }

    /** Copies bytes between a caller and a server until either closes, and runs an action before each write. */
    static void relay(Socket caller, InetAddress host, int port, Runnable beforeRequest, Runnable beforeResponse) {
        try (caller;
                Socket server = new Socket(host, port)) {
            Thread.startVirtualThread(() -> copy(server, caller, beforeResponse));
            copy(caller, server, beforeRequest);
        } catch (IOException serverIsDown) {
            // The caller sees its connection close.
        }
    }

    private static void copy(Socket from, Socket to, Runnable beforeWrite) {
        byte[] buffer = new byte[64 << 10];
        try (to) {
            to.setTcpNoDelay(true);
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0) {
                beforeWrite.run();
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException disconnected) {
            // Closing the other socket also ends the opposite direction.
        }
    }
}
