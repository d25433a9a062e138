package dev.praetor.interop.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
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
    private static final int PROCESSES = 4;
    private static final int EACH = 3_000;

    /**
     * The start of this process's range, from {@code surefire.forkNumber}. A non-numeric value fails the tests, because
     * processes that share a range would take each other's ports.
     */
    private static final int PART =
            FIRST + Integer.parseInt(System.getProperty("praetor.test.process", "1")) % PROCESSES * EACH;

    private static final AtomicInteger NEXT = new AtomicInteger(new SplittableRandom().nextInt(EACH));

    private Ports() {}

    public static List<Integer> free(int count) {
        return IntStream.generate(() -> PART + NEXT.getAndIncrement() % EACH)
                .filter(Ports::isFree)
                .limit(count)
                .boxed()
                .toList();
    }

    private static boolean isFree(int port) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (ServerSocket stream = new ServerSocket();
                DatagramSocket datagrams = new DatagramSocket(null)) {
            stream.bind(address);
            datagrams.bind(address);
            return true;
        } catch (java.net.BindException taken) {
            return false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
