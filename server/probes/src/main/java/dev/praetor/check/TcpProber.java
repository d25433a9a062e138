package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.net.Socket;
import org.slf4j.event.Level;

/** Opens a TCP connection, optionally with TLS, and closes it. */
record TcpProber(Probe check, Timers timers, Dialer dialer, CheckLog log) implements Prober {

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, check.effectiveTimeout())) {
            HostPort target = HostPort.parse(check.tcp());
            Socket socket = dialer.connect(target, deadline);
            if (!check.tcpUseTLS()) {
                return CheckResult.passing("TCP connect " + check.tcp() + ": Success");
            }
            dialer.secure(socket, check.serverName(target), check.tlsSkipVerify(), deadline);
            return CheckResult.passing("TCP+TLS connect " + check.tcp() + ": Success");
        } catch (IOException cause) {
            return failed(Dialer.describe(cause));
        }
    }

    private CheckResult failed(String reason) {
        log.write(
                Level.WARN,
                check.tcpUseTLS() ? "Check TCP+TLS connection failed" : "Check TCP connection failed",
                "error",
                reason);
        return CheckResult.critical(reason);
    }
}
