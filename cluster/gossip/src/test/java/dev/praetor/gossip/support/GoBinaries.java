package dev.praetor.gossip.support;

import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs the Go binaries that tests interoperate with: any Consul release in {@code CONSUL_BINARY}, and Debian's
 * {@code serf}. Closing it kills the processes that are still running.
 */
public final class GoBinaries implements AutoCloseable {

    private static final Pattern RELEASE = Pattern.compile("v(\\d+)\\.(\\d+)\\.");

    private final List<Process> started = new ArrayList<>();

    /** Returns the path of Consul, or skips the test with a message if it is missing. */
    public static String consul() {
        return requireBinary(System.getenv("CONSUL_BINARY"), "Consul (CONSUL_BINARY)");
    }

    /** Returns the path of {@code serf}, or skips the test with a message if it is missing. */
    public static String serf() {
        for (String part : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            Path candidate = Path.of(part, "serf");
            if (Files.isExecutable(candidate)) {
                return candidate.toString();
            }
        }
        return requireBinary(null, "serf program");
    }

    private static String requireBinary(@Nullable String path, String description) {
        if (path == null || !Files.isExecutable(Path.of(path))) {
            System.out.println("SKIPPED: no " + description + " to test against");
            Assumptions.abort("no " + description);
        }
        return path;
    }

    /** Returns a port that is free for both TCP and UDP. */
    public static int freePort(String host) throws IOException {
        InetAddress address = InetAddress.ofLiteral(host);
        for (int tries = 0; tries < 20; tries++) {
            try (ServerSocket streams = new ServerSocket(0, 1, address);
                    DatagramSocket packets = new DatagramSocket(streams.getLocalPort(), address)) {
                return packets.getLocalPort();
            } catch (IOException taken) {
                // Try another port.
            }
        }
        throw new IOException("no free port on " + host);
    }

    /** Starts a process and redirects its output to a file in {@code directory}. */
    public Process run(Path directory, List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output-" + started.size()).toFile())
                .start();
        started.add(process);
        return process;
    }

    /**
     * Returns the start of the command line for a Consul agent named {@code peer}, with HTTP enabled and DNS and gRPC
     * disabled.
     */
    public static List<String> agent(String host, int http) {
        String consul = consul();
        List<String> command = new ArrayList<>(
                List.of(consul, "agent", "-node=peer", "-bind=" + host, "-client=" + host, "-http-port=" + http));
        command.addAll(List.of("-dns-port=-1", "-grpc-port=-1"));
        Matcher release = RELEASE.matcher(output(consul, "version"));
        int minor = release.find() ? Integer.parseInt(release.group(2)) : 21;
        if (minor < 10) {
            requireBinary(null, "Consul of 1.10 or later, older ones lack flags that are used here,");
        }
        // This flag was added in 1.14.
        if (minor >= 14) {
            command.add("-grpc-tls-port=-1");
        }
        return command;
    }

    /** Returns the output of a command, or an empty string if it cannot be run. */
    public static String output(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return text;
        } catch (IOException cause) {
            return "";
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    @Override
    public void close() {
        started.forEach(Process::destroyForcibly);
        try {
            for (Process process : started) {
                process.waitFor(10, TimeUnit.SECONDS);
            }
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
        }
    }
}
