package dev.praetor.interop.upgrade;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A build of Praetor.
 *
 * @param name the full commit hash, or {@code current}
 */
public record Release(String name, String executable) {

    /** The latest release. Update it after each release. */
    private static final String PREVIOUS = "1c43a8e";

    private static final String NEWEST_REFUSED = "107be3b";

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(15);

    /** The exit status of {@code build-release} when the checkout has no git history for the commit. */
    private static final int NO_HISTORY = 2;

    static Release current() {
        return new Release("current", Executable.path());
    }

    /**
     * Builds the commit in {@code -Dpraetor.upgrade.from}, by default the latest release, unless it is cached. Without
     * git history, the test is skipped, or fails when {@code CI=true}.
     */
    public static Release previous(Path workingDirectory) {
        return build(System.getProperty("praetor.upgrade.from", PREVIOUS), workingDirectory);
    }

    /** Like {@link #previous}, for the newest release whose servers the current one refuses. */
    public static Release newestRefused(Path workingDirectory) {
        return build(NEWEST_REFUSED, workingDirectory);
    }

    private static Release build(String commit, Path workingDirectory) {
        Path script = Executable.root().resolve("tests/end-to-end/upgrade/build-release");
        ExternalProgram.Result build = ExternalProgram.runToExit(
                BUILD_TIMEOUT, workingDirectory, Map.of(), List.of(script.toString(), commit));
        if (!Prerequisites.isCi()) {
            Prerequisites.assume(build.status() != NO_HISTORY, build.output().strip());
        }
        Path directory = Path.of(build.assertSuccess().lines().toList().getLast());
        return new Release(
                directory.getFileName().toString(), directory.resolve("praetor").toString());
    }
}
