package dev.praetor.interop.sync;

import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A service instance whose {@code kv mirror} follows the keys {@code edge/a} and {@code edge/b}, and records every
 * version. It rejects a value that starts with "invalid", and is critical with one that starts with "sick".
 */
final class RecordingMirror implements AutoCloseable {

    /** Records each value with the index that the stored keys have by then, if the servers respond. */
    private static final String CHECK = """
        index=$(curl -sfi -m 2 -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "$CONSUL_HTTP_ADDR/v1/kv/edge/?keys" |
            grep -i '^x-consul-index' | tr -dc 0-9)
        for file in "$PRAETOR_STAGED"/*; do echo "$(cat "$file") ${index:-0}" >> seen; done
        ! grep -q ^invalid "$PRAETOR_STAGED"/*
        """;

    /** @param storedIndex 0 if it is unknown */
    record Sighting(String value, long storedIndex) {}

    private final String id;
    private final TestAgent agent;
    private final String token;
    private final Path directory;
    private Process process;

    RecordingMirror(String id, TestAgent agent, String token, Path parent) throws IOException {
        this.id = id;
        this.agent = agent;
        this.token = token;
        directory = Files.createDirectory(parent.resolve(id));
        await().until(() -> put("service/register", """
            {"Name": "edge", "ID": "%s", "Check": {"TTL": "1h"}}
            """.formatted(id)));
        process = start();
    }

    private Process start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Executable.path(),
                        "kv",
                        "mirror",
                        "-service-id=" + id,
                        "-check=" + CHECK,
                        "-reload=grep -h . files/current/* >> loaded",
                        "edge/",
                        "files")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()));
        builder.environment().putAll(Map.of("CONSUL_HTTP_ADDR", agent.url(), "CONSUL_HTTP_TOKEN", token));
        return builder.start();
    }

    private boolean put(String path, String body) {
        return agent.put("/v1/agent/" + path + "?token=" + token, body).statusCode() == 200;
    }

    String id() {
        return id;
    }

    /** Runs the health check. Unlike the methods that control the process, it is thread-safe. */
    void check() {
        String values = value("a") + value("b");
        if (!values.isEmpty()) {
            put("check/" + (values.contains("sick") ? "fail" : "pass") + "/service:" + id, "");
        }
    }

    String value(String key) {
        return read("files/current/" + key);
    }

    List<String> loaded() {
        return read("loaded").lines().toList();
    }

    List<Sighting> seen() {
        return read("seen")
                .lines()
                .map(line -> line.split(" ", 2))
                .map(words -> new Sighting(words[0], Long.parseLong(words[1])))
                .toList();
    }

    String log() {
        return read("log");
    }

    private String read(String name) {
        try {
            return Files.readString(directory.resolve(name));
        } catch (IOException notYetWritten) {
            return "";
        }
    }

    void killAndRestart() throws IOException {
        close();
        process = start();
    }

    void retire() {
        close();
        await().until(() -> put("service/deregister/" + id, ""));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
