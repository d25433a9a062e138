package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a server killed with SIGKILL during a restore has either the old state or the new state, never a mix. */
@Tag("slow")
final class KilledRestoreTest {

    private static final int ROUNDS = Integer.getInteger("praetor.restore.kills", 4);
    private static final int KEYS = 40_000;

    @TempDir
    private Path directory;

    @Test
    void stateIsIntactAfterAKill() {
        long seed = Seed.VALUE;
        SplittableRandom random = new SplittableRandom(seed);
        String currentPrefix = "";
        int applied = 0;
        for (int round = 0; round <= ROUNDS; round++) {
            try (TestAgent agent = TestAgent.durable(directory)) {
                String next = "round" + (round - 1);
                String found = verifiedPrefix(agent);
                assertThat(found).as("round %d, seed %d", round, seed).isIn(currentPrefix, next);
                applied += found.equals(next) ? 1 : 0;
                currentPrefix = found;
                byte[] archive = Snapshots.ofKeys("round" + round, KEYS + round);
                long pause = random.nextLong(40, 1_500);
                CompletableFuture<Void> restore =
                        CompletableFuture.runAsync(() -> Snapshots.restore(agent.url(), archive));
                Awaitility.await()
                        .pollDelay(Duration.ofMillis(pause))
                        .atMost(Duration.ofSeconds(60))
                        .until(() -> true);
                agent.kill();
                Awaitility.await().until(restore::isDone);
            }
        }
        System.out.println("seed " + seed + ": " + applied + " of " + ROUNDS + " killed restores had taken effect");
    }

    /**
     * Asserts that the keys are exactly those of one snapshot and returns their prefix, or an empty string if there are
     * no keys.
     */
    private static String verifiedPrefix(TestAgent agent) {
        String listing = agent.get("/v1/kv/?keys&separator=/").body();
        String prefix = listing.replaceAll("[\\[\\]\"\\s/]", "");
        if (prefix.isEmpty()) {
            return "";
        }
        assertThat(prefix).as("one folder").matches("round[0-9]+");
        int round = Integer.parseInt(prefix.substring("round".length()));
        assertThat(agent.get("/v1/kv/" + prefix + "/?keys").body().split(",")).hasSize(KEYS + round);
        return prefix;
    }
}
