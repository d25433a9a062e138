package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no acknowledged write is lost when {@code agent -server -bootstrap -data-dir} is killed with SIGKILL
 * during writes.
 */
@Tag("slow")
final class DurabilityTest {

    private static final int ROUNDS = 3;

    @TempDir
    private Path directory;

    @Test
    void everyAcknowledgedWriteSurvivesAKill() {
        long seed = Seed.VALUE;
        SplittableRandom random = new SplittableRandom(seed);
        int surviving = 0;
        for (int round = 0; round < ROUNDS; round++) {
            try (TestAgent agent = TestAgent.durable(directory)) {
                assertThat(agent.get("/v1/kv/durable?keys&consistent").body().split(",").length)
                        .as("keys after %d rounds, seed %d", round, seed)
                        .isGreaterThanOrEqualTo(Math.max(1, surviving));
                for (int key = 0; key < surviving; key++) {
                    assertThat(agent.get("/v1/kv/durable/" + key + "?raw").body())
                            .as("key %d after %d rounds, seed %d", key, round, seed)
                            .isEqualTo("value " + key);
                }
                surviving = writeUntilKilled(agent, surviving, surviving + 20 + random.nextInt(200));
            }
        }
    }

    /**
     * Writes keys sequentially, kills the agent once {@code killAt} is acknowledged, and returns the first
     * unacknowledged key.
     */
    private static int writeUntilKilled(TestAgent agent, int first, int killAt) {
        AtomicInteger next = new AtomicInteger(first);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (agent.put("/v1/kv/durable/" + next.get(), "value " + next.get())
                    .body()
                    .strip()
                    .equals("true")) {
                next.incrementAndGet();
            }
        });
        Awaitility.await().until(() -> next.get() > killAt || writer.isDone());
        assertThat(writer)
                .as("writes are accepted until the kill; log:%n%s", agent.log())
                .isNotDone();
        agent.kill();
        Awaitility.await().until(writer::isDone);
        return next.get();
    }

    @Test
    void lockDelaySurvivesARestartFromARaftSnapshot() {
        List<String> flags = List.of(
                "-server",
                "-bootstrap",
                "-node=one",
                "-data-dir=" + directory.resolve("data"),
                "-hcl=raft_snapshot_threshold = 1",
                "-hcl=raft_snapshot_interval = \"100ms\"");
        String contender;
        try (TestAgent agent = TestAgent.start(directory, flags)) {
            String holder = createSession(agent);
            contender = createSession(agent);
            assertThat(agent.put("/v1/kv/lost?acquire=" + holder, "").body()).isEqualTo("true");
            assertThat(agent.put("/v1/session/destroy/" + holder, "").body()).isEqualTo("true");
            long destroyed = raftStat(agent, "last_log_index");
            Awaitility.await().until(() -> raftStat(agent, "last_snapshot_index") >= destroyed);
            agent.kill();
        }
        try (TestAgent agent = TestAgent.start(directory, flags)) {
            assertThat(agent.put("/v1/kv/lost?acquire=" + contender, "").body()).isEqualTo("false");
            assertThat(agent.put("/v1/kv/free?acquire=" + contender, "").body()).isEqualTo("true");
        }
    }

    private static String createSession(TestAgent agent) {
        return field(
                agent.put("/v1/session/create", "{\"LockDelay\": \"60s\", \"NodeChecks\": []}")
                        .body(),
                "ID");
    }

    private static long raftStat(TestAgent agent, String name) {
        return Long.parseLong(field(agent.get("/v1/agent/self").body(), name));
    }

    private static String field(String json, String name) {
        Matcher value = Pattern.compile("\"" + name + "\":\"([^\"]*)").matcher(json);
        assertThat(value.find()).as(json).isTrue();
        return value.group(1);
    }

    @Test
    void agentServicesSurviveARestart() {
        try (TestAgent agent = TestAgent.durable(directory)) {
            assertThat(agent.put("/v1/agent/service/register", "{\"Name\": \"kept\", \"Port\": 4711}")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(agent.terminate()).as("exit code, log:%n%s", agent.log()).isIn(0, 1);
        }
        try (TestAgent agent = TestAgent.durable(directory)) {
            assertThat(agent.get("/v1/agent/services").body())
                    .contains("\"kept\"")
                    .contains("4711");
            Awaitility.await()
                    .until(() -> agent.get("/v1/catalog/service/kept").body().contains("4711"));
        }
    }
}
