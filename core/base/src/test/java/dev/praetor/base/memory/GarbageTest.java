package dev.praetor.base.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class GarbageTest {

    /** Leaves 4 MB of live data spread over 80 MB of old regions, and prints the heap usage after a collection. */
    static final class Fragmenter {
        private static final byte[][] data = new byte[8_000][];

        private Fragmenter() {}

        public static void main(String[] arguments) {
            Arrays.setAll(data, _ -> new byte[10_000]);
            Arrays.setAll(data, index -> index % 20 == 0 ? data[index] : null);
            Garbage.collect();
            System.out.println(HeapShare.used());
        }
    }

    @Test
    void freesRegionsThatG1HasOnlyMarked() throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseG1GC",
                        "-XX:+ExplicitGCInvokesConcurrent",
                        "-Xms256m",
                        "-Xmx256m",
                        "-Xmn12m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Fragmenter.class.getName())
                .start();

        assertThat(Long.parseLong(jvm.inputReader().lines().toList().getLast())).isBetween(4_000_000L, 40_000_000L);
        assertThat(jvm.waitFor()).isZero();
    }
}
