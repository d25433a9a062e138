package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells whether an address belongs to this network namespace. May block while it lists the interfaces. Thread-safe. */
final class OwnAddresses implements Predicate<InetAddress> {

    /** Listing the interfaces takes milliseconds on a machine with many containers. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private final Clock clock;

    @GuardedBy("this")
    private Set<InetAddress> addresses = Set.of();

    @GuardedBy("this")
    private long expiresNanos;

    OwnAddresses(Clock clock) {
        this.clock = clock;
        this.expiresNanos = clock.nanoTime();
    }

    @Override
    public boolean test(InetAddress address) {
        return address.isLoopbackAddress() || current().contains(address);
    }

    private synchronized Set<InetAddress> current() {
        long now = clock.nanoTime();
        if (now - expiresNanos >= 0) {
            expiresNanos = now + MAX_AGE.toNanos();
            try {
                addresses = NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .collect(Collectors.toUnmodifiableSet());
            } catch (SocketException unavailable) {
                // The previous addresses remain. A wrong answer only costs or saves an early probe.
            }
        }
        return addresses;
    }
}
