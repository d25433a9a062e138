package dev.praetor.check;

import dev.praetor.base.http.WebConnection.Streams;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.http2.BlockingClient;
import dev.praetor.grpc.http2.Http2Response;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Calls {@code grpc.health.v1.Health/Check}. The part of the address after a slash names the service; without it, the
 * check covers the whole server. The server is a host and port, or {@code unix:NAME} for a socket in the working
 * directory.
 */
final class GrpcProber implements Prober {

    private static final String UNIX = "unix:";

    private final String target;
    private final String server;
    private final byte[] request;
    private final Probe probe;
    private final Timers timers;
    private final Dialer dialer;
    private final Duration timeout;

    GrpcProber(Probe probe, Timers timers, Dialer dialer) {
        this.target = probe.grpc();
        int slash = target.indexOf('/');
        this.server = slash < 0 ? target : target.substring(0, slash);
        this.request = GrpcHealth.request(slash < 0 ? "" : target.substring(slash + 1));
        this.probe = probe;
        this.timers = timers;
        this.dialer = dialer;
        this.timeout = probe.effectiveTimeout();
    }

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, timeout)) {
            String failure = check(deadline);
            return failure.isEmpty()
                    ? CheckResult.passing("gRPC check " + target + ": success")
                    : CheckResult.critical(failure);
        }
    }

    /** Returns the failure message, or an empty string if the service is healthy. */
    private String check(Deadline deadline) {
        if (server.startsWith(UNIX)) {
            return checkUnix(deadline);
        }
        Socket socket;
        try {
            socket = dialer.connect(HostPort.parse(server), deadline);
        } catch (IOException cause) {
            return unavailable("transport: Error while dialing: " + cause.getMessage(), deadline);
        }
        if (probe.grpcUseTLS()) {
            try {
                socket = dialer.secureHttp2(socket, HostPort.parse(server), probe, deadline);
            } catch (IOException cause) {
                return unavailable("transport: authentication handshake failed: " + Dialer.describe(cause), deadline);
            }
        }
        try {
            return call(new Streams(socket.getInputStream(), socket.getOutputStream()), deadline);
        } catch (IOException cause) {
            return unavailable("error reading server preface: " + cause.getMessage(), deadline);
        }
    }

    private String checkUnix(Deadline deadline) {
        if (probe.grpcUseTLS()) {
            return "gRPC check " + target + ": TLS is not supported on a Unix socket; remove grpc_use_tls";
        }
        try {
            return call(dialer.connectUnix(server.substring(UNIX.length()), deadline), deadline);
        } catch (IOException cause) {
            return unavailable("transport: Error while dialing: " + cause.getMessage(), deadline);
        }
    }

    private String call(Streams streams, Deadline deadline) {
        try (BlockingClient client = new BlockingClient()) {
            return call(client, streams, deadline);
        }
    }

    private String call(BlockingClient client, Streams streams, Deadline deadline) {
        try {
            Http2Response response = client.send(headers(), request, streams.in(), streams.out());
            String failure = GrpcHealth.failure(response);
            return failure.isEmpty() ? GrpcHealth.notServing(response, target) : failure;
        } catch (IOException cause) {
            if (!client.isReady()) {
                return unavailable("error reading server preface: " + cause.getMessage(), deadline);
            }
            return deadline.isExpired()
                    ? GrpcHealth.error("DeadlineExceeded", "context deadline exceeded")
                    : GrpcHealth.error("Unavailable", "error reading from server: " + cause.getMessage());
        }
    }

    private List<Map.Entry<String, String>> headers() {
        return List.of(
                Map.entry(":method", "POST"),
                Map.entry(":scheme", probe.grpcUseTLS() ? "https" : "http"),
                Map.entry(":path", "/grpc.health.v1.Health/Check"),
                Map.entry(":authority", server.startsWith(UNIX) ? "localhost" : server),
                Map.entry("content-type", "application/grpc"),
                Map.entry("user-agent", "Consul Health Check"),
                Map.entry("te", "trailers"),
                Map.entry("grpc-timeout", Math.clamp(timeout.toMillis(), 1, 99_999_999) + "m"));
    }

    private static String unavailable(String reason, Deadline deadline) {
        return deadline.isExpired()
                ? GrpcHealth.error(
                        "DeadlineExceeded",
                        "received context error while waiting for new LB policy update: context deadline exceeded")
                : GrpcHealth.error("Unavailable", "connection error: desc = \"" + reason + "\"");
    }
}
