package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that {@code go tool pprof} can read the agent's profiles, as it can Consul's. */
@Tag("slow")
@Tag("soak")
class GoProfilesTest {

    @TempDir
    static Path directory;

    private static TestAgent agent;

    @BeforeAll
    static void start() {
        ExternalProgram.require("go");
        agent = TestAgent.dev(directory);
    }

    @ParameterizedTest
    @CsvSource({
        "heap, Type: inuse_space, java.lang.String",
        "allocs, Type: alloc_space, java.lang.String",
        "goroutine, Type: goroutine, epollWait",
        "threadcreate, Type: threadcreate, http-",
        "block, Type: delay, flat%",
        "profile?seconds=1, Type: cpu, Duration: 1s"
    })
    void readsProfiles(String profile, String type, String content) {
        String output = ExternalProgram.run(
                directory,
                Map.of("PPROF_TMPDIR", directory.toString()),
                "go",
                "tool",
                "pprof",
                "-top",
                "-nodecount=500",
                "-nodefraction=0",
                agent.url() + "/debug/pprof/" + profile);
        assertThat(output).contains(type, content);
    }
}
