package dev.praetor.interop.process;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A minimal mesh gateway: forwards each TLS connection to the port of the datacenter in its server name. */
final class SniForwarder implements AutoCloseable {

    private static final Pattern DATACENTER = Pattern.compile("server\\.(dc\\d)\\.consul");
    private static final int RECORD_HEADER = 5;

    private final ServerSocket listener;
    private final ToIntFunction<String> portOf;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** @param portOf returns the loopback port for a datacenter, or 0 if there is no route */
    SniForwarder(int port, ToIntFunction<String> portOf) throws IOException {
        this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.portOf = portOf;
        Thread.startVirtualThread(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                sockets.add(client);
                Thread.startVirtualThread(() -> forward(client));
            }
        } catch (IOException closed) {
            // The forwarder has stopped.
        }
    }

    private void forward(Socket client) {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            byte[] header = new byte[RECORD_HEADER];
            in.readFully(header);
            byte[] hello =
                    in.readNBytes(Short.toUnsignedInt(ByteBuffer.wrap(header).getShort(3)));
            Matcher name = DATACENTER.matcher(new String(hello, StandardCharsets.ISO_8859_1));
            int port = name.find() ? portOf.applyAsInt(name.group(1)) : 0;
            if (port == 0) {
                return;
            }
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
                server.getOutputStream().write(header);
                server.getOutputStream().write(hello);
                Thread.startVirtualThread(() -> copy(client, server));
                copy(server, client);
            }
        } catch (IOException ended) {
            // Either side may close at any time.
        } finally {
            sockets.remove(client);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Either side may close at any time.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
