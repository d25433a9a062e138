package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Package managers treat this version as an upgrade of the releases that were packaged as 0.1.0-SNAPSHOT. */
@Tag("slow")
final class VersionOrderTest {

    @TempDir
    Path directory;

    @Test
    void dpkgOrdersItAfterTheOldPackages() throws IOException {
        ExternalProgram.require("dpkg");
        String version = version().replace("-SNAPSHOT", "~snapshot");
        HostSystem.run(directory, "dpkg", "--compare-versions", version, "gt", "0.1.0~snapshot");
    }

    @Test
    void mavenOrdersItAfterTheOldArtifacts() throws IOException {
        ExternalProgram.require("mvn");
        String home = firstMatch("Maven home: (.*)", HostSystem.run(directory, "mvn", "-B", "--version"));
        String comparison = HostSystem.run(
                directory,
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                home + "/lib/*",
                "org.apache.maven.artifact.versioning.ComparableVersion",
                version(),
                "0.1.0-SNAPSHOT");
        assertThat(comparison).contains(version() + " > 0.1.0-SNAPSHOT");
    }

    private static String version() throws IOException {
        return firstMatch("<version>(.*?)<", Files.readString(Executable.root().resolve("pom.xml")));
    }

    private static String firstMatch(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
