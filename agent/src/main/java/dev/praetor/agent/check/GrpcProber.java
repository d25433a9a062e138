package dev.praetor.agent.check;

import dev.praetor.agent.check.http2.Header;
import dev.praetor.agent.check.http2.Http2Connection;
import dev.praetor.agent.check.http2.Http2Response;
import dev.praetor.agent.local.Probe;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.TlsFailure;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Calls {@code grpc.health.v1.Health/Check}. The part of the address after a slash names the service; without it, the
 * check covers the whole server.
 */
final class GrpcProber implements Prober {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private final String target;
    private final String server;
    private final byte[] question;
    private final Probe probe;
    private final Timers timers;
    private final Supplier<CheckTls> tls;
    private final Duration timeout;

    GrpcProber(Probe probe, Timers timers, Supplier<CheckTls> tls) {
        this.target = probe.grpc();
        int slash = target.indexOf('/');
        this.server = slash < 0 ? target : target.substring(0, slash);
        this.question = GrpcHealth.question(slash < 0 ? "" : target.substring(slash + 1));
        this.probe = probe;
        this.timers = timers;
        this.tls = tls;
        this.timeout = probe.timeout().isPositive() ? probe.timeout() : DEFAULT_TIMEOUT;
    }

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, timeout)) {
            String failure = ask(deadline);
            return failure.isEmpty()
                    ? CheckResult.passing("gRPC check " + target + ": success")
                    : CheckResult.critical(failure);
        }
    }

    /** Returns the failure message, or an empty string if the service is healthy. */
    private String ask(Deadline deadline) {
        Socket socket;
        try {
            socket = Dialer.connect(HostPort.parse(server), deadline);
        } catch (IOException cause) {
            return unavailable("transport: Error while dialing: " + cause.getMessage(), deadline);
        }
        if (probe.grpcUseTLS()) {
            try {
                socket = Dialer.secureHttp2(socket, HostPort.parse(server), probe, tls.get(), deadline);
            } catch (SSLException cause) {
                return unavailable("transport: authentication handshake failed: " + TlsFailure.text(cause), deadline);
            } catch (IOException cause) {
                return unavailable("transport: authentication handshake failed: " + cause.getMessage(), deadline);
            }
        }
        return ask(socket, deadline);
    }

    private String ask(Socket socket, Deadline deadline) {
        Http2Connection connection = null;
        try {
            connection = new Http2Connection(socket.getInputStream(), socket.getOutputStream());
            Http2Response response = connection.ask(headers(), question);
            String failure = GrpcHealth.failure(response);
            return failure.isEmpty() ? GrpcHealth.notServing(response, target) : failure;
        } catch (IOException cause) {
            if (connection == null || !connection.isReady()) {
                return unavailable("error reading server preface: " + cause.getMessage(), deadline);
            }
            return deadline.isExpired()
                    ? GrpcHealth.error("DeadlineExceeded", "context deadline exceeded")
                    : GrpcHealth.error("Unavailable", "error reading from server: " + cause.getMessage());
        }
    }

    private List<Header> headers() {
        return List.of(
                new Header(":method", "POST"),
                new Header(":scheme", probe.grpcUseTLS() ? "https" : "http"),
                new Header(":path", "/grpc.health.v1.Health/Check"),
                new Header(":authority", server),
                new Header("content-type", "application/grpc"),
                new Header("user-agent", "Consul Health Check"),
                new Header("te", "trailers"),
                new Header("grpc-timeout", Math.clamp(timeout.toMillis(), 1, 99_999_999) + "m"));
    }

    private static String unavailable(String reason, Deadline deadline) {
        return deadline.isExpired()
                ? GrpcHealth.error(
                        "DeadlineExceeded",
                        "received context error while waiting for new LB policy update: context deadline exceeded")
                : GrpcHealth.error("Unavailable", "connection error: desc = \"" + reason + "\"");
    }
}
