package dev.praetor.interop.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * One machine of docs/develop/nginx.md. It runs the commands of the guide's units without systemd, with its own directory
 * for {@code /etc/edge} and its own port for 80. Owned by the test thread.
 */
final class NginxMachine implements AutoCloseable {

    private final Path directory;
    private final Map<String, String> environment;
    private final int port;
    private final List<Process> processes = new ArrayList<>();
    private final ScheduledExecutorService requests = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<String> failures = new LinkedBlockingQueue<>();
    private int logPosition;

    NginxMachine(Path directory, TestAgent agent) throws IOException {
        this.directory = Files.createDirectory(directory);
        this.environment = environment(directory, agent);
        this.port = Ports.free();
    }

    /** Returns the guide's block with this {@code file} or {@code step} on its opening fence. */
    static String block(String name) {
        return find(
                "(?s)```\\w+ \\w+=" + name + "\n(.*?)```",
                read(Executable.root().resolve("docs/develop/nginx.md")));
    }

    static Map<String, String> environment(Path directory, TestAgent agent) {
        String path = directory + ":" + Path.of(Executable.path()).getParent() + ":" + System.getenv("PATH");
        return Map.of("PATH", path, "CONSUL_HTTP_ADDR", agent.url());
    }

    void start(Path token) throws IOException {
        Files.copy(token, directory.resolve("edge.token"));
        write("service.hcl", block("service.hcl"));
        write("mirror.sh", block("mirror.sh"));
        write("machine.conf", """
            listen 127.0.0.1:80;
            access_log off;
            client_body_temp_path body;
            proxy_temp_path proxy;
            fastcgi_temp_path fastcgi;
            uwsgi_temp_path uwsgi;
            scgi_temp_path scgi;
            """);
        Files.setPosixFilePermissions(write("nginx", """
            #!/bin/sh
            PATH=${PATH#*:}
            exec nginx -p /etc/edge -e stderr -g 'daemon off; pid nginx.pid; error_log stderr;' "$@"
            """), PosixFilePermissions.fromString("rwx------"));
        run(block("register"));
        run(find("ExecStartPre=-(.+)", block("edge.conf")));
        launch("nginx.log", find("ExecStart=/usr/sbin/(.+)", block("edge.conf")));
        await().until(this::request, "200"::equals);
        launch("mirror.log", find("ExecStart=(.+)", block("edge-mirror.service")));
    }

    /** Returns the status of one request, or its error. Unlike the JDK's clients, it never retries. */
    String request() {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .replaceFirst("(?s)^HTTP/1.1 (\\d+).*", "$1");
        } catch (IOException e) {
            return e.toString();
        }
    }

    void startRequests() {
        var _ = requests.scheduleWithFixedDelay(
                () -> {
                    String status = request();
                    if (!status.startsWith("2")) {
                        failures.add(status);
                    }
                },
                0,
                50,
                TimeUnit.MILLISECONDS);
    }

    /** Returns the failed requests since the last call. */
    List<String> takeFailures() {
        List<String> taken = new ArrayList<>();
        failures.drainTo(taken);
        return taken;
    }

    /** Returns the mirror's output since the last call. */
    String takeLog() {
        String added = read(directory.resolve("mirror.log")).substring(logPosition);
        logPosition += added.length();
        return added;
    }

    private String localize(String text) {
        return text.replaceAll("\\b80\\b", String.valueOf(port)).replace("/etc/edge", directory.toString());
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), localize(text));
    }

    private void run(String script) {
        ExternalProgram.run(directory, environment, "sh", "-ec", localize(script));
    }

    private void launch(String log, String command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "exec " + localize(command))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(log).toFile());
        builder.environment().putAll(environment);
        processes.add(builder.start());
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        requests.close();
        for (Process process : processes.reversed()) {
            process.destroy();
            process.onExit().join();
        }
    }
}
