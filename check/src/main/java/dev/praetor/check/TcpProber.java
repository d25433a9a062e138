package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.TlsFailure;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.slf4j.event.Level;

/** Opens a TCP connection, optionally with TLS, and closes it. */
public final class TcpProber implements Prober {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private final Probe probe;
    private final Timers timers;
    private final Dialer dialer;
    private final Duration timeout;
    private final CheckLog log;

    public TcpProber(Probe probe, Timers timers, Dialer dialer, CheckLog log) {
        this.probe = probe;
        this.timers = timers;
        this.dialer = dialer;
        this.timeout = probe.timeout().isPositive() ? probe.timeout() : DEFAULT_TIMEOUT;
        this.log = log;
    }

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, timeout)) {
            HostPort target = HostPort.parse(probe.tcp());
            Socket socket = dialer.connect(target, deadline);
            if (!probe.tcpUseTLS()) {
                return CheckResult.passing("TCP connect " + probe.tcp() + ": Success");
            }
            String name = probe.tlsServerName().isEmpty() ? target.host() : probe.tlsServerName();
            dialer.secure(socket, name, probe.tlsSkipVerify(), deadline);
            return CheckResult.passing("TCP+TLS connect " + probe.tcp() + ": Success");
        } catch (SSLException cause) {
            return failed(TlsFailure.describe(cause));
        } catch (IOException cause) {
            return failed(String.valueOf(cause.getMessage()));
        }
    }

    private CheckResult failed(String reason) {
        log.write(
                Level.WARN,
                probe.tcpUseTLS() ? "Check TCP+TLS connection failed" : "Check TCP connection failed",
                "error",
                reason);
        return CheckResult.critical(reason);
    }
}
