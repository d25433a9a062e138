package dev.praetor.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Allocates five-digit loopback ports that are free for TCP and UDP and below the ephemeral range. Each parallel test
 * process has its own range and allocates sequentially, because an agent binds a port only some time later.
 */
public final class Ports {

    private static final int FIRST = 20_000;
    public static final int RANGES = 6;
    private static final int RANGE_SIZE = 2_000;

    /**
     * Holds the first port of this process's range until the process exits, so that no other process takes the range.
     */
    private static final ServerSocket CLAIM = claimRange();

    private static final List<Integer> OWN = range((CLAIM.getLocalPort() - FIRST) / RANGE_SIZE);

    private static final AtomicInteger NEXT = new AtomicInteger(new SplittableRandom().nextInt(RANGE_SIZE));

    private Ports() {}

    public static int free() {
        return free(1).get(0);
    }

    public static List<Integer> free(int count) {
        return IntStream.generate(() -> OWN.get(NEXT.getAndIncrement() % OWN.size()))
                .filter(Ports::isFree)
                .limit(count)
                .boxed()
                .toList();
    }

    /** Returns the ports that the process with one of the {@link #RANGES} may allocate. */
    public static List<Integer> range(int number) {
        return IntStream.range(FIRST + number * RANGE_SIZE, FIRST + (number + 1) * RANGE_SIZE)
                .filter(port -> !isAssignedByAgents(port))
                .boxed()
                .toList();
    }

    /** Agents give these ports to sidecars and exposed checks, and other tests expect those to find no listener. */
    private static boolean isAssignedByAgents(int port) {
        return (port >= 21_000 && port <= 21_255) || (port >= 21_500 && port <= 21_755);
    }

    private static ServerSocket claimRange() {
        for (int range = 0; range < RANGES; range++) {
            try {
                return new ServerSocket(FIRST + range * RANGE_SIZE, 1, InetAddress.getLoopbackAddress());
            } catch (BindException taken) {
                // Another test process has this range.
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        throw new IllegalStateException("all " + RANGES + " port ranges are in use by other test processes");
    }

    private static boolean isFree(int port) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (ServerSocket stream = new ServerSocket();
                DatagramSocket datagrams = new DatagramSocket(null)) {
            stream.bind(address);
            datagrams.bind(address);
            return true;
        } catch (BindException taken) {
            return false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
