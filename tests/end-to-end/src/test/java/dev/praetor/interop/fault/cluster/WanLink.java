package dev.praetor.interop.fault.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A simulated WAN link with latency and packet loss between two address ranges of a {@link Network}. {@code wideline.c}
 * implements it as a network device on the router. A link from a range to itself separates all hosts in it. Owned by the fault thread.
 */
public final class WanLink implements Closeable {

    private static final int LOSS_PER_10000 = 150;
    private static final String DEVICE = "wide";
    private static final String READY = "ready\n";

    /**
     * Matches the device's line in {@code /proc/net/dev}: eight receive counters (traffic leaving the link), then eight
     * transmit counters. The second counter in each group is the packet count.
     */
    private static final Pattern COUNTS =
            Pattern.compile(DEVICE + ": *\\d+ +(?<out>\\d+)(?: +\\d+){6} +\\d+ +(?<in>\\d+)");

    private final NamespaceHolder router;
    private final Process process;

    private WanLink(NamespaceHolder router, Process process) {
        this.router = router;
        this.process = process;
    }

    /** Compiles {@code wideline.c}. Returns empty if there is no C compiler. */
    static Optional<Path> compile(Path directory) throws IOException {
        return CCompiler.compile(directory, "wideline.c", "wideline");
    }

    /**
     * Returns the reason this machine cannot create a link, or an empty string if it can.
     */
    public static String unavailableReason(Path directory) throws IOException {
        String reason = Network.unavailableReason();
        if (!reason.isEmpty()) {
            return reason;
        }
        Optional<Path> program = compile(directory);
        if (program.isEmpty()) {
            return CCompiler.NO_COMPILER;
        }
        try (Network network = Network.create();
                WanLink link = network.createWanLink(program.get(), 1, 2, Duration.ZERO, 0)) {
            link.packetLoss();
            return "";
        } catch (IOException failure) {
            return "network devices cannot be made here: " + failure.getMessage();
        }
    }

    /**
     * Creates the link.
     *
     * @param program the compiled {@code wideline.c}
     * @param one an address range, such as {@code 10.0.1.0/24}
     * @param other the range at the other end
     * @param seed the seed for packet loss
     */
    static WanLink create(NamespaceHolder router, Path program, String one, String other, Duration roundTrip, long seed)
            throws IOException {
        List<String> command = List.of(
                program.toString(),
                DEVICE,
                Long.toString(roundTrip.dividedBy(2).toNanos() / 1000),
                Integer.toString(LOSS_PER_10000),
                Long.toUnsignedString(seed));
        Process process = new ProcessBuilder(router.enter(command))
                .redirectErrorStream(true)
                .start();
        WanLink line = new WanLink(router, process);
        try {
            String output = new String(process.getInputStream().readNBytes(READY.length()), StandardCharsets.UTF_8);
            if (!output.equals(READY)) {
                throw new IOException(
                        output + new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            }
            // Route packets that leave the device through the main table, or they would loop back into it.
            router.run("sh", "-c", """
                echo 0 >/proc/sys/net/ipv4/conf/all/rp_filter && echo 0 >/proc/sys/net/ipv4/conf/%1$s/rp_filter \
                && ip link set %1$s up txqueuelen 4096 && ip route add default dev %1$s table 100 \
                && ip rule add pref 200 iif %1$s lookup main \
                && ip rule add pref 300 from %2$s to %3$s lookup 100 \
                && ip rule add pref 301 from %3$s to %2$s lookup 100\
                """.formatted(DEVICE, one, other));
            return line;
        } catch (IOException failure) {
            line.close();
            throw failure;
        }
    }

    /** Returns the fraction of packets that the link has dropped so far, from 0 to 1. */
    public double packetLoss() throws IOException {
        String devices = router.run("cat", "/proc/net/dev");
        Matcher counts = COUNTS.matcher(devices);
        if (!counts.find()) {
            throw new IOException("no device " + DEVICE + " in\n" + devices);
        }
        return 1 - (double) Long.parseLong(counts.group("out")) / Long.parseLong(counts.group("in"));
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.destroyForcibly();
        Programs.waitFor(process);
    }
}
