package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.http2.BlockingClient;
import java.io.IOException;
import java.net.Socket;

/** Sends an HTTP/2 ping, over TLS unless the definition disables it. */
record H2PingProber(Probe check, Timers timers, Dialer dialer) implements Prober {

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, check.effectiveTimeout())) {
            Socket socket;
            try {
                socket = connect(deadline);
            } catch (IOException cause) {
                return CheckResult.critical("Failed to dial to " + check.h2Ping() + ": " + reason(cause, deadline));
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
        HostPort target = HostPort.parse(check.h2Ping());
        Socket socket = dialer.connect(target, deadline);
        if (Boolean.FALSE.equals(check.h2PingUseTLS())) {
            return socket;
        }
        return dialer.secureHttp2(socket, target, check, deadline);
    }

    private static String reason(IOException cause, Deadline deadline) {
        String message = String.valueOf(cause.getMessage());
        return deadline.isExpired() && !message.startsWith("dial ")
                ? "context deadline exceeded"
                : Dialer.describe(cause);
    }
}
