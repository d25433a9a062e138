package dev.praetor.interop.upgrade;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server that keeps its identity and data directory while its binary changes. Owned by the test thread, but any
 * thread may call {@link #agent}.
 */
final class Server implements AutoCloseable {

    private final String name;
    private final Path directory;
    private final String id = UUID.randomUUID().toString();
    private final List<Integer> ports = Ports.free(3);
    private volatile @Nullable TestAgent agent;

    Server(String name, Path directory) {
        this.name = name;
        this.directory = directory;
    }

    /** Starts the server without waiting for it to be ready. */
    void start(Release release, List<String> sharedFlags) {
        List<String> flags = new ArrayList<>(sharedFlags);
        flags.addAll(List.of(
                "-server",
                "-bootstrap-expect=3",
                "-node=" + name,
                "-node-id=" + id,
                "-data-dir=" + directory.resolve(name),
                "-server-port=" + ports.get(0),
                "-serf-lan-port=" + ports.get(1),
                "-serf-wan-port=" + ports.get(2)));
        agent = TestAgent.launch(release.executable(), directory, flags);
    }

    /** Returns the most recently started process. */
    TestAgent agent() {
        return Objects.requireNonNull(agent, name + " was never started");
    }

    String id() {
        return id;
    }

    String lanAddress() {
        return "127.0.0.1:" + ports.get(1);
    }

    boolean isLeader() {
        return agent().process().isAlive()
                && agent().get("/v1/status/leader").body().contains(":" + ports.get(0) + "\"");
    }

    /** Returns a Raft statistic from {@code agent/self}, such as {@code last_log_index}. */
    long raftStat(String key) {
        String self = agent().get("/v1/agent/self").body();
        Matcher value = Pattern.compile("\"" + key + "\":\\s*\"(\\d+)\"").matcher(self);
        if (!value.find()) {
            throw new IllegalStateException(name + " does not report " + key + ": " + self);
        }
        return Long.parseLong(value.group(1));
    }

    @Override
    public void close() {
        TestAgent latest = agent;
        if (latest != null) {
            latest.close();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
