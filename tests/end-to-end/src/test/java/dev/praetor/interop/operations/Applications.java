package dev.praetor.interop.operations;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Responds to all HTTP checks, on the applications' port and on the ports that proxies would expose. Thread-safe. */
final class Applications implements AutoCloseable {

    /** Twice the number of HTTP checks that the services of a node can have. */
    private static final int EXPOSED_PORTS = 12;

    private final List<Integer> ports = Stream.generate(() -> Ports.free(1 + EXPOSED_PORTS))
            .filter(free -> free.getLast() - free.getFirst() == EXPOSED_PORTS)
            .findFirst()
            .orElseThrow();
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> statusCodes = new ConcurrentHashMap<>();

    Applications() throws IOException {
        for (int port : ports) {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(
                            statusCodes.getOrDefault(exchange.getRequestURI().getPath(), 200), -1);
                }
            });
            server.start();
            servers.add(server);
        }
    }

    /** Returns consecutive ports. */
    List<Integer> exposedPorts() {
        return ports.subList(1, ports.size());
    }

    String url(String node, String check) {
        return "http://127.0.0.1:" + ports.getFirst() + path(node, check);
    }

    void setHealth(String node, String check, String status) {
        int code = switch (status) {
            case Check.PASSING -> 200;
            case Check.WARNING -> 429;
            default -> 500;
        };
        statusCodes.put(path(node, check), code);
    }

    private static String path(String node, String check) {
        return "/" + node + "/" + check;
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }
}
