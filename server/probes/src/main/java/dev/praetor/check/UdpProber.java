package dev.praetor.check;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import org.slf4j.event.Level;

/** Sends a newline. A response or a timeout passes; an unreachable port is critical. */
record UdpProber(Probe check, Timers timers, Dialer dialer, CheckLog log) implements Prober {

    /**
     * Consul sends an empty datagram, but the JDK does not send those on a connected socket, and an unconnected socket
     * would not detect an unreachable port.
     */
    private static final byte[] PAYLOAD = {'\n'};

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, check.effectiveTimeout());
                DatagramSocket socket = new DatagramSocket()) {
            InetSocketAddress target =
                    dialer.resolve(HostPort.parse(check.udp()), deadline).getFirst();
            socket.connect(target);
            socket.setSoTimeout(Math.clamp(check.effectiveTimeout().toMillis(), 1, Integer.MAX_VALUE));
            socket.send(new DatagramPacket(PAYLOAD, PAYLOAD.length));
            return listen(socket, target);
        } catch (IOException cause) {
            return failed("connection", String.valueOf(cause.getMessage()).replace("dial tcp", "dial udp"));
        }
    }

    private CheckResult failed(String step, String reason) {
        log.write(Level.WARN, "Check socket " + step + " failed", "error", reason);
        return CheckResult.critical(reason);
    }

    private CheckResult listen(DatagramSocket socket, InetSocketAddress target) throws IOException {
        try {
            socket.receive(new DatagramPacket(new byte[1], 1));
        } catch (PortUnreachableException cause) {
            InetSocketAddress local = (InetSocketAddress) socket.getLocalSocketAddress();
            return failed(
                    "read",
                    "read udp " + GoAddress.text(local) + "->" + GoAddress.text(target) + ": read: connection refused");
        } catch (SocketTimeoutException cause) {
            // Many UDP services never respond, so only an unreachable port is a failure.
        }
        return CheckResult.passing("UDP connect " + check.udp() + ": Success");
    }
}
