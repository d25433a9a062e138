package dev.praetor.embedded;

import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.cli.CommandLine;
import dev.praetor.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * A text protocol for controlling a cluster. It uses only strings, because the caller may be in another class loader or
 * process. Requests are handled one at a time.
 * <table>
 * <caption>Requests</caption>
 * <tr><td>{@code cluster SERVERS FRAGMENT…}</td><td>creates a cluster without starting its servers; fragments are HCL
 * or JSON configuration</td></tr>
 * <tr><td>{@code start NUMBER}</td><td>starts a server and returns its HTTP port</td></tr>
 * <tr><td>{@code stop NUMBER}, {@code isolate NUMBER}, {@code heal}</td><td>inject and repair faults</td></tr>
 * <tr><td>{@code advance NANOSECONDS}, {@code settle}</td><td>return once all due work is done</td></tr>
 * <tr><td>{@code mark}, {@code reset}</td><td>record and restore the data and registrations</td></tr>
 * <tr><td>{@code push-mark}, {@code pop-mark}</td><td>save and reinstate the last mark</td></tr>
 * <tr><td>{@code reset-data}, {@code clear-data}</td><td>restore the data of the last or first mark, keeping the
 * current registrations</td></tr>
 * <tr><td>{@code command ADDRESS TOKEN WORD…}</td><td>runs a CLI command and returns its output</td></tr>
 * <tr><td>{@code instances}</td><td>see {@link Instances}</td></tr>
 * <tr><td>{@code log}</td><td>returns the most recent log lines of all servers</td></tr>
 * <tr><td>{@code close}</td><td>stops all servers</td></tr>
 * </table>
 */
public final class Requests implements Function<List<String>, String> {

    private final RecentLogLines lines = new RecentLogLines();
    private final LogSystem.Attachment log = LogSystem.current().attach(Level.INFO, LogFormat.TEXT_IN_UTC, lines);
    private @Nullable EmbeddedCluster cluster;

    /**
     * Executes a request.
     *
     * @param words the request name and its arguments
     * @throws IllegalArgumentException if the request fails
     * @throws IllegalStateException if the calling thread is interrupted
     */
    @Override
    public String apply(List<String> words) {
        try {
            return execute(words.getFirst(), words.subList(1, words.size()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    private String execute(String request, List<String> arguments) throws InterruptedException {
        switch (request) {
            case "cluster" ->
                cluster = new EmbeddedCluster(parseNumber(arguments), arguments.subList(1, arguments.size()));
            case "start" -> {
                return Integer.toString(cluster().start(parseNumber(arguments)));
            }
            case "stop" -> cluster().stop(parseNumber(arguments));
            case "isolate" -> cluster().isolate(parseNumber(arguments));
            case "heal" -> cluster().heal();
            case "advance" -> cluster().advance(Duration.ofNanos(Long.parseLong(arguments.getFirst())));
            case "settle" -> cluster().settle();
            case "mark" -> cluster().mark();
            case "push-mark" -> cluster().pushMark();
            case "pop-mark" -> cluster().popMark();
            case "reset" -> cluster().reset();
            case "reset-data" -> cluster().resetData();
            case "clear-data" -> cluster().clearData();
            case "command" -> {
                return runCommand(arguments.getFirst(), arguments.get(1), arguments.subList(2, arguments.size()));
            }
            case "instances" -> {
                return cluster().instances();
            }
            case "log" -> {
                return lines.text();
            }
            case "close" -> {
                cluster().close();
                log.close();
            }
            default -> throw new IllegalArgumentException("no such request: " + request);
        }
        return "";
    }

    private EmbeddedCluster cluster() {
        EmbeddedCluster created = cluster;
        if (created == null) {
            throw new IllegalArgumentException("there is no cluster yet");
        }
        return created;
    }

    private static int parseNumber(List<String> words) {
        return Integer.parseInt(words.getFirst());
    }

    private static String runCommand(String address, String token, List<String> words) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        int code = CommandLine.run(
                words,
                new Terminal(
                        InputStream.nullInputStream(),
                        out,
                        out,
                        Map.of("CONSUL_HTTP_ADDR", address, "CONSUL_HTTP_TOKEN", token)));
        String text = output.toString(StandardCharsets.UTF_8);
        if (code != 0) {
            throw new IllegalArgumentException(
                    "the command \"" + String.join(" ", words) + "\" exited with status " + code + ": " + text.strip());
        }
        return text;
    }
}
