package dev.praetor.embedded;

import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.cli.CommandLine;
import dev.praetor.cli.Terminal;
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
 * A cluster that is told in words what to do, as whoever tells it may have classes of its own under the same names, or live in another process. One request at a time.
 *
 * <table>
 *   <caption>Requests and their answers</caption>
 *   <tr><td>{@code cluster SERVERS FRAGMENT…}</td><td>makes one without starting servers; the configuration is in HCL or JSON</td></tr>
 *   <tr><td>{@code start NUMBER}</td><td>the port of its HTTP API</td></tr>
 *   <tr><td>{@code stop NUMBER}, {@code isolate NUMBER}, {@code heal}</td><td></td></tr>
 *   <tr><td>{@code advance NANOSECONDS}, {@code settle}</td><td>answered when all that was due is done</td></tr>
 *   <tr><td>{@code mark}, {@code reset}</td><td>remembers data and registrations, and goes back to them</td></tr>
 *   <tr><td>{@code push-mark}, {@code pop-mark}</td><td>saves the last mark, and makes it the last one again</td></tr>
 *   <tr><td>{@code reset-data}, {@code clear-data}</td><td>goes back to the data of the last or the first mark, with what is registered now</td></tr>
 *   <tr><td>{@code command ADDRESS TOKEN WORD…}</td><td>a command line run against an address; what it prints</td></tr>
 *   <tr><td>{@code instances}</td><td>see {@link Instances}</td></tr>
 *   <tr><td>{@code log}</td><td>the newest lines of all servers</td></tr>
 *   <tr><td>{@code close}</td><td></td></tr>
 * </table>
 */
public final class Requests implements Function<List<String>, String> {

    private final NewestLines lines = new NewestLines();
    private final LogSystem.Attachment log = LogSystem.current().attach(Level.INFO, LogFormat.TEXT_IN_UTC, lines);
    private @Nullable EmbeddedCluster cluster;

    /**
     * Does what is asked.
     *
     * @param words the name of the request and what belongs to it
     * @throws IllegalArgumentException with the reason, when it cannot be done
     * @throws IllegalStateException when the calling thread was interrupted
     */
    @Override
    public String apply(List<String> words) {
        try {
            return answer(words.getFirst(), words.subList(1, words.size()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    private String answer(String request, List<String> rest) throws InterruptedException {
        switch (request) {
            case "cluster" -> cluster = new EmbeddedCluster(number(rest), rest.subList(1, rest.size()));
            case "start" -> {
                return Integer.toString(cluster().start(number(rest)));
            }
            case "stop" -> cluster().stop(number(rest));
            case "isolate" -> cluster().isolate(number(rest));
            case "heal" -> cluster().heal();
            case "advance" -> cluster().advance(Duration.ofNanos(Long.parseLong(rest.getFirst())));
            case "settle" -> cluster().settle();
            case "mark" -> cluster().mark();
            case "push-mark" -> cluster().pushMark();
            case "pop-mark" -> cluster().popMark();
            case "reset" -> cluster().reset();
            case "reset-data" -> cluster().resetData();
            case "clear-data" -> cluster().clearData();
            case "command" -> {
                return command(rest.getFirst(), rest.get(1), rest.subList(2, rest.size()));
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
        EmbeddedCluster made = cluster;
        if (made == null) {
            throw new IllegalArgumentException("there is no cluster yet");
        }
        return made;
    }

    private static int number(List<String> words) {
        return Integer.parseInt(words.getFirst());
    }

    private static String command(String address, String token, List<String> words) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int code = CommandLine.run(
                words,
                new Terminal(
                        InputStream.nullInputStream(),
                        out,
                        out,
                        Map.of("CONSUL_HTTP_ADDR", address, "CONSUL_HTTP_TOKEN", token)));
        String text = printed.toString(StandardCharsets.UTF_8);
        if (code != 0) {
            throw new IllegalArgumentException(
                    "the command \"" + String.join(" ", words) + "\" ended with " + code + ": " + text.strip());
        }
        return text;
    }
}
