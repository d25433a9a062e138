package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a new clone, the README's first command has to build Praetor. All other tests use Maven's build. */
@Tag("slow")
@Tag("soak")
final class FirstBuildTest {

    @TempDir
    private Path directory;

    @Test
    void launcherBuildsANewCloneOnce() {
        HostSystem.run(directory, "git", "clone", "--quiet", Executable.root().toString(), "clone");
        String launcher = directory.resolve("clone/praetor").toString();
        String[] version = {"env", "-u", "PRAETOR_SKIP_BUILD", launcher, "version"};

        assertThat(HostSystem.run(directory, version)).contains("building for the first time", "Consul v");
        assertThat(HostSystem.run(directory, version)).startsWith("Consul v");

        try (TestAgent agent = TestAgent.start(launcher, directory, List.of("-dev"))) {
            agent.put("/v1/kv/color", "blue");
            assertThat(agent.get("/v1/kv/color?raw").body()).isEqualTo("blue");
            assertThat(agent.get("/ui/").body()).contains("<script");
        }
    }
}
