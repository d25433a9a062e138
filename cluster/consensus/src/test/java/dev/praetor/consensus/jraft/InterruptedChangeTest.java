package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Interrupts membership changes at every entry. If a quorum runs afterward, or {@code doctor} would advise waiting, a
 * leader must commit a write. Otherwise both ways to recover must produce one, with every write that a survivor had.
 *
 * <p>{@code -Dpraetor.interruptions=REGEX} runs every case whose {@linkplain Interruption text} matches, and the soak
 * script selects all. {@code -Dpraetor.interruptions.wait} sets the seconds to wait for each condition.
 */
class InterruptedChangeTest {
    /** A case mostly waits for election timeouts. */
    private static final int CONCURRENT_CASES = 8;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        peers.json lists the new half of a removal       | ab   -b       JOINT - - LOSS_AND_PEERS_JSON b
        raft recover keeps the new half of a removal     | ab   -b       JOINT - - LOSS_AND_RECOVER    b
        only the leader has its own removal              | ab   -a       FINAL - - CUT                 a
        only the leader has its own demotion             | ab   _a       FINAL - - CRASH               a
        only a follower has its own removal              | abcd -b       FINAL b - FREEZE              a
        a voter has missed the addition of two others    | abc  +x^x+y^y FINAL xy c CRASH              ab
        the only survivor has been removed               | ab   -a       FINAL - - LOSS_AND_RECOVER    b
        """)
    void namedCase(String name, String text) throws IOException {
        run(Interruption.parse(text));
    }

    @Test
    @EnabledIfSystemProperty(named = "praetor.interruptions", matches = ".+")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void everyCase() {
        String selection = System.getProperty("praetor.interruptions");
        List<Interruption> plans = Interruption.all().stream()
                .filter(plan -> plan.toString().matches(selection))
                .toList();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(CONCURRENT_CASES)) {
            for (Interruption plan : plans) {
                pool.execute(() -> {
                    try {
                        run(plan);
                    } catch (IOException | RuntimeException | Error failure) {
                        failures.add(plan + ": " + failure);
                    }
                });
            }
        }
        assertThat(plans).isNotEmpty();
        assertThat(failures).as("failures of %d cases", plans.size()).isEmpty();
    }

    private void run(Interruption plan) throws IOException {
        Path files = Files.createTempDirectory(directory, "case");
        try (InterruptedCluster cluster = new InterruptedCluster(plan, files)) {
            cluster.run();
        }
        FileUtils.deleteDirectory(files.toFile());
    }
}
