package dev.praetor.interop.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.doctor.Doctor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A service instance whose {@code kv mirror} runs in this process, and follows the key {@code SERVICE/conf}. The value "bad"
 * passes the mirror's check, and then fails the health check. Owned by the test thread.
 */
final class PausableInstance {

    private final String service;
    private final String id;
    private final Path socket;
    private final Path tokenFile;
    private final Path directory;
    private final Doctor cli;
    private Thread mirror = new Thread();

    /** @param socket that of the agent's HTTP API */
    PausableInstance(String service, int number, Path socket, Path tokenFile, Path parent) throws IOException {
        this.service = service;
        this.socket = socket;
        this.tokenFile = tokenFile;
        id = service + "-" + number;
        directory = Files.createDirectory(parent.resolve(id));
        cli = new Doctor(Map.of(
                "CONSUL_HTTP_ADDR",
                "unix://" + socket,
                "CONSUL_HTTP_TOKEN_FILE",
                tokenFile.toString(),
                "PATH",
                System.getenv("PATH")));
        Files.writeString(directory.resolve("service.json"), """
            {"service": {"name": "%s", "id": "%s", "check": {"id": "%2$s", "ttl": "1h", "status": "passing"}}}
            """.formatted(service, id));
        register();
    }

    String id() {
        return id;
    }

    void register() {
        cli.prepare("services", "register", directory.resolve("service.json").toString());
    }

    void deregister() {
        cli.prepare("services", "deregister", "-id=" + id);
        stopMirror();
    }

    void startMirror() {
        // The interrupt of a platform thread can also close the socket of its next request, which withdraws the report.
        mirror = Thread.ofVirtual().start(() -> {
            String log = cli.run(
                            "kv",
                            "mirror",
                            "-service-id=" + id,
                            "-timeout=5m",
                            "-check=" + check(),
                            "-reload=" + reload(),
                            service,
                            directory.resolve("files").toString())
                    .output();
            System.out.println(id + ":\n" + log);
        });
    }

    private String check() {
        return "cd '%s'; while [ -e pause ]; do : >paused; sleep 0.2; done".formatted(directory);
    }

    /** Updates the health check itself, so that no probe has to run within the job's short observation. */
    private String reload() {
        return """
            if grep -q bad '%s/files/current/conf'; then status=fail; else status=pass; fi
            curl -sSf -X PUT --unix-socket '%s' -H "X-Consul-Token: $(cat '%s')" http://localhost/v1/agent/check/$status/%s
            """.formatted(directory, socket, tokenFile, id);
    }

    void stopMirror() {
        mirror.interrupt();
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10)).until(() -> !mirror.isAlive());
    }

    boolean hasMirror() {
        return mirror.isAlive();
    }

    /** Makes the mirror's next check wait for {@link #resume}, so that a job waits for its report. */
    void pause() {
        try {
            Files.createFile(directory.resolve("pause"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isPaused() {
        return Files.exists(directory.resolve("paused"));
    }

    void resume() {
        try {
            Files.deleteIfExists(directory.resolve("pause"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void awaitValue(String value) {
        await().pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(directory.resolve("files/current/conf"))
                        .content(UTF_8)
                        .isEqualTo(value));
    }
}
