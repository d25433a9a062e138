package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.TlsFailure;
import dev.praetor.grpc.http2.BlockingClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLException;

/** Sends an HTTP/2 ping, over TLS unless the definition disables it. */
public final class H2PingProber implements Prober {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private final Probe probe;
    private final Timers timers;
    private final Dialer dialer;
    private final Duration timeout;

    public H2PingProber(Probe probe, Timers timers, Dialer dialer) {
        this.probe = probe;
        this.timers = timers;
        this.dialer = dialer;
        this.timeout = probe.timeout().isPositive() ? probe.timeout() : DEFAULT_TIMEOUT;
    }

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, timeout)) {
            Socket socket;
            try {
                socket = connect(deadline);
            } catch (IOException cause) {
                return CheckResult.critical("Failed to dial to " + probe.h2Ping() + ": " + reason(cause, deadline));
            }
            try (BlockingClient client = new BlockingClient()) {
                client.ping(socket.getInputStream(), socket.getOutputStream());
                return CheckResult.passing("HTTP2 ping was successful");
            } catch (IOException cause) {
                return CheckResult.critical("HTTP2 ping failed: " + reason(cause, deadline));
            }
        }
    }

    private Socket connect(Deadline deadline) throws IOException {
        HostPort target = HostPort.parse(probe.h2Ping());
        Socket socket = dialer.connect(target, deadline);
        if (Boolean.FALSE.equals(probe.h2PingUseTLS())) {
            return socket;
        }
        return dialer.secureHttp2(socket, target, probe, deadline);
    }

    private static String reason(IOException cause, Deadline deadline) {
        String message = cause instanceof SSLException tlsError
                ? TlsFailure.describe(tlsError)
                : String.valueOf(cause.getMessage());
        return deadline.isExpired() && !message.startsWith("dial ") ? "context deadline exceeded" : message;
    }
}
