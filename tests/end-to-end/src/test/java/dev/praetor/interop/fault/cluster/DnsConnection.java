package dev.praetor.interop.fault.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/**
 * Sends DNS queries to an agent, one at a time. The test cannot open a socket in the agent's network namespace, so a
 * shell there relays the datagrams until its input closes. Owned by one thread.
 */
public final class DnsConnection implements AutoCloseable {

    static final int PORT = 8600;

    private static final String RELAY = "exec 3<>/dev/udp/127.0.0.1/" + PORT + "; cat <&3 & cat >&3; kill $!";

    private final Process relay;
    private final Duration limit;
    private final ScheduledExecutorService timers;

    DnsConnection(Host host, Duration limit, ScheduledExecutorService timers) throws IOException {
        this.limit = limit;
        this.timers = timers;
        relay = new ProcessBuilder(host.command(List.of("bash", "-c", RELAY))).start();
    }

    /** Looks up the IPv4 addresses of an absolute name. A timeout closes the connection. */
    public Message lookUp(String name) throws IOException {
        Message query = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN));
        ScheduledFuture<?> timeout = timers.schedule(this::close, limit.toNanos(), TimeUnit.NANOSECONDS);
        try {
            relay.getOutputStream().write(query.toWire());
            relay.getOutputStream().flush();
            // A pipe delivers such a small write in one piece.
            byte[] datagram = new byte[4096];
            int length = relay.getInputStream().read(datagram);
            if (length < 0) {
                throw new IOException("no DNS response within " + limit);
            }
            return new Message(Arrays.copyOf(datagram, length));
        } finally {
            timeout.cancel(false);
        }
    }

    @Override
    public void close() {
        try {
            relay.getOutputStream().close();
        } catch (IOException exited) {
            // The relay has already ended.
        }
    }
}
