package dev.praetor.agent.dns.edge;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * UDP sockets for each IPv6 address of the host, next to a wildcard socket. A response must come from the address that
 * was queried, but Netty reports a datagram's destination only for IPv4 (see {@link PerAddressSockets}). So IPv6
 * addresses are bound in advance. An IPv6 query that still reaches the wildcard socket points to a new address and
 * triggers a rescan. Thread-safe.
 */
final class Ipv6Sockets {

    private static final Logger LOG = LoggerFactory.getLogger("agent.dns");
    private static final long RESCAN_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final int port;
    private final Supplier<List<InetAddress>> addresses;
    private final Function<InetSocketAddress, List<ChannelFuture>> opener;
    private final AtomicLong nextScanNanos = new AtomicLong(System.nanoTime());

    /** By address text, which includes the scope of link-local addresses. */
    @GuardedBy("this")
    private final Map<String, List<ChannelFuture>> sockets = new HashMap<>();

    @GuardedBy("this")
    private boolean closed;

    /** Opens no sockets yet; {@code opener} binds one socket per event loop. */
    Ipv6Sockets(
            int port, Supplier<List<InetAddress>> addresses, Function<InetSocketAddress, List<ChannelFuture>> opener) {
        this.port = port;
        this.addresses = addresses;
        this.opener = opener;
    }

    /**
     * The host's IPv6 addresses, global ones first. An interface's only link-local address is left out, because the
     * kernel picks it as the source anyway.
     */
    static List<InetAddress> ofHost() {
        List<InetAddress> found = new ArrayList<>();
        try {
            for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
                List<InetAddress> deviceAddresses = device.inetAddresses()
                        .filter(Inet6Address.class::isInstance)
                        .toList();
                boolean ambiguous = deviceAddresses.stream()
                                .filter(InetAddress::isLinkLocalAddress)
                                .count()
                        > 1;
                deviceAddresses.stream()
                        .filter(address -> ambiguous || !address.isLinkLocalAddress())
                        .forEach(found::add);
            }
        } catch (SocketException cause) {
            LOG.atDebug().addKeyValue("error", cause.getMessage()).log("cannot list the host's IPv6 addresses");
        }
        found.sort(Comparator.comparing(InetAddress::isLinkLocalAddress));
        return found;
    }

    /** Rescans in the background, at most once a second. Does not block. */
    void rescanSoon() {
        long now = System.nanoTime();
        long due = nextScanNanos.get();
        if (now - due >= 0 && nextScanNanos.compareAndSet(due, now + RESCAN_INTERVAL_NANOS)) {
            Thread.startVirtualThread(() -> Tasks.run("dns_address_scan", this::scan));
        }
    }

    /** Binds new addresses and releases those that are gone. Blocks; not for event loops. */
    synchronized void scan() {
        if (closed) {
            return;
        }
        Map<String, List<ChannelFuture>> previous = new HashMap<>(sockets);
        sockets.clear();
        for (InetAddress address :
                addresses.get().stream().limit(PerAddressSockets.MAX_SOCKETS).toList()) {
            sockets.computeIfAbsent(address.getHostAddress(), text -> {
                List<ChannelFuture> bound = previous.remove(text);
                return bound == null ? opener.apply(new InetSocketAddress(address, port)) : bound;
            });
        }
        previous.values().forEach(Ipv6Sockets::release);
        // An address cannot be bound during duplicate address detection; the next scan tries again.
        sockets.values().removeIf(bound -> !awaitBound(bound));
    }

    private static boolean awaitBound(List<ChannelFuture> bound) {
        if (bound.stream().allMatch(socket -> socket.awaitUninterruptibly().isSuccess())) {
            return true;
        }
        release(bound);
        return false;
    }

    private static void release(List<ChannelFuture> bound) {
        bound.stream().map(ChannelFuture::channel).map(Channel::close).forEach(ChannelFuture::awaitUninterruptibly);
    }

    /** Opens no more sockets. Waits for a running scan, so the owner can then close all sockets. */
    synchronized void stop() {
        closed = true;
    }
}
