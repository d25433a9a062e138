package dev.praetor.cli.command.debug;

import dev.praetor.base.go.GoErrors;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.RaftPeerTable;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Captures debug data from an agent into a directory: configuration and members once, logs and metrics continuously,
 * and heap and thread profiles at each interval. Each long-running request has its own daemon thread. Call only from
 * the command's thread.
 */
final class Capture {

    private static final DateTimeFormatter DISPLAY_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS xx zzz", Locale.ROOT);
    static final DateTimeFormatter DIRECTORY_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ssXX", Locale.ROOT);

    /** The final part of the capture, in which no new profile starts and the log and metrics streams can finish. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** How long to wait for profiles that span the whole capture. */
    private static final Duration PROFILE_TIMEOUT = Duration.ofSeconds(10);

    private final CapturePlan plan;
    private final ConsulClient agent;
    private final CaptureDirectory directory;
    private final Terminal terminal;
    private final CaptureClock clock;
    private final List<CompletableFuture<String>> streams = new ArrayList<>();
    private final List<CompletableFuture<String>> profiles = new ArrayList<>();
    private final CompletableFuture<String> failure = new CompletableFuture<>();

    Capture(CapturePlan plan, ConsulClient agent, CaptureDirectory directory, Terminal terminal, CaptureClock clock) {
        this.plan = plan;
        this.agent = agent;
        this.directory = directory;
        this.terminal = terminal;
        this.clock = clock;
    }

    /** Writes the data that is captured once. If a request fails, its file contains {@code null}. */
    void writeStatic() throws IOException {
        List<String> errors = new ArrayList<>();
        directory.write("index.json", plan.index());
        captureDocument("host", "/v1/agent/host", errors);
        captureDocument("agent", "/v1/agent/self", errors);
        captureDocument("members", "/v1/agent/members?wan=1", errors);
        if (!errors.isEmpty()) {
            terminal.error().println("Static capture failed: " + GoErrors.format(errors));
        }
    }

    private void captureDocument(String target, String path, List<String> errors) throws IOException {
        if (!plan.has(target)) {
            return;
        }
        Object tree = null;
        try {
            tree = agent.get(target(path)).json();
        } catch (ClientException e) {
            errors.add(String.valueOf(e.getMessage()));
        }
        directory.write(target + ".json", IndentedJson.write(tree, "\t"));
    }

    /**
     * Captures logs, metrics and profiles until the duration has passed, a profile fails or the user interrupts.
     *
     * @param interruption completes when the user interrupts the command
     * @return an error message, or an empty string on success
     */
    String writeDynamic(CompletableFuture<String> interruption) {
        PrintStream out = terminal.out();
        Instant begin = clock.now();
        out.println("==> Beginning capture interval " + formatTime(begin) + " (0)");
        startStreamsAndProfiles();
        CompletableFuture<Object> end = CompletableFuture.anyOf(interruption, failure);
        Instant last = begin.plus(plan.totalDuration()).minus(GRACE);
        boolean ended = false;
        for (int count = 0; !ended; count++) {
            ended = end.isDone() || !captureInterval(count);
            Instant next = begin.plus(plan.interval().multipliedBy(count + 1L));
            boolean isLast = next.isAfter(last);
            ended |= clock.pause(Duration.between(clock.now(), isLast ? last : next), end) || isLast;
        }
        if (!end.isDone()) {
            clock.await(GRACE, CompletableFuture.allOf(streams.toArray(CompletableFuture[]::new)));
            clock.await(PROFILE_TIMEOUT, CompletableFuture.allOf(profiles.toArray(CompletableFuture[]::new)));
        }
        if (interruption.isDone()) {
            return "stopping collection due to shutdown signal";
        }
        if (failure.isDone()) {
            return failure.join();
        }
        return streams.stream()
                .filter(CompletableFuture::isDone)
                .map(CompletableFuture::join)
                .filter(error -> !error.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void startStreamsAndProfiles() {
        if (plan.has("metrics")) {
            startStream("metrics", "/v1/agent/metrics/stream", "metrics.json");
        }
        if (plan.has("logs")) {
            startStream("log", "/v1/agent/monitor?loglevel=TRACE", "consul.log");
        }
        if (plan.has("pprof")) {
            startProfile(
                    "cpu profile", "profile?seconds=" + plan.totalDuration().toSeconds(), "profile.prof");
            startProfile("trace", "trace?seconds=" + plan.interval().toSeconds(), "trace.out");
        }
    }

    private void startStream(String name, String path, String file) {
        CompletableFuture<String> result = new CompletableFuture<>();
        streams.add(result);
        Thread.ofVirtual().name(name).start(() -> {
            AppendingStream sink = new AppendingStream(directory, file);
            try {
                agent.get(target(path), sink).requireSuccess();
                result.complete("");
            } catch (ClientException e) {
                result.complete(String.valueOf(e.getMessage()));
            }
        });
    }

    private void startProfile(String name, String path, String file) {
        CompletableFuture<String> result = new CompletableFuture<>();
        profiles.add(result);
        Thread.ofVirtual().name(name).start(() -> {
            String error = fetch(name, path, file);
            result.complete(error);
            if (!error.isEmpty()) {
                failure.complete(error);
            }
        });
    }

    /** Captures one interval's heap and thread profiles. Returns false on failure. */
    private boolean captureInterval(int count) {
        if (plan.has("pprof")) {
            String subdirectory = DIRECTORY_TIME.format(clock.now().atZone(ZoneId.systemDefault()));
            for (String each : new String[] {"heap", "goroutine"}) {
                String error = fetch(each + " profile", each, subdirectory + "/" + each + ".prof");
                if (!error.isEmpty()) {
                    failure.complete(error);
                    return false;
                }
            }
        }
        terminal.out().println("==> Capture successful " + formatTime(clock.now()) + " (" + count + ")");
        terminal.out().flush();
        return true;
    }

    private String fetch(String name, String path, String file) {
        try {
            AgentResponse response = agent.get(target("/debug/pprof/" + path)).requireSuccess();
            directory.write(file, response.body());
            return "";
        } catch (ClientException | IOException e) {
            return "failed to collect " + name + ": " + e.getMessage();
        }
    }

    /** Writes the Raft peers as a table, or prints an error if the request fails. */
    void writePeers() throws IOException {
        try {
            Object configuration =
                    agent.get(target("/v1/operator/raft/configuration")).json();
            directory.write(
                    "listpeers.json",
                    RaftPeerTable.format(configuration).strip().getBytes(StandardCharsets.UTF_8));
        } catch (ClientException e) {
            terminal.error()
                    .println(
                            "Raft list peers capture failed: Failed to retrieve raft configuration: " + e.getMessage());
        }
    }

    private static Target target(String path) {
        int query = path.indexOf('?');
        Target target = new Target(query < 0 ? path : path.substring(0, query));
        if (query >= 0) {
            int equals = path.indexOf('=', query);
            target.with(path.substring(query + 1, equals), path.substring(equals + 1));
        }
        return target;
    }

    private static String formatTime(Instant time) {
        return DISPLAY_TIME.format(ZonedDateTime.ofInstant(time, ZoneId.systemDefault()));
    }

    /** Appends to a file in the capture directory. */
    private static final class AppendingStream extends OutputStream {

        private final CaptureDirectory directory;
        private final String file;

        AppendingStream(CaptureDirectory directory, String file) {
            this.directory = directory;
            this.file = file;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte @Nullable [] bytes, int offset, int length) throws IOException {
            if (bytes != null && length > 0) {
                directory.append(file, bytes, offset, length);
            }
        }
    }
}
