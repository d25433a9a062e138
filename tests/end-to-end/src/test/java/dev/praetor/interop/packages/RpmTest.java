package dev.praetor.interop.packages;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.Profile;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Installs, upgrades and removes the RPM with Debian's {@code rpm} on a scratch system. The checks are in the scripts. */
@Tag("slow")
@Tag("soak")
final class RpmTest {

    @TempDir
    private Path directory;

    @BeforeEach
    void requireRpm() throws IOException, InterruptedException {
        HostSystem.require("/usr/bin/rpmbuild");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rpm_installation_bootstraps_nothing",
                "rpm_upgrade_only_restarts_what_runs",
                "rpm_upgrade_keeps_a_deleted_configuration_deleted",
                "rpm_removal_stops_the_service_and_keeps_its_data",
                "rpm_leaves_another_consul_alone"
            })
    void scenarioPasses(String scenario) throws URISyntaxException {
        HostSystem.runInNamespaces("maintainer-scripts.sh", directory, Executable.root(), Path.of(scenario));
    }

    @Test
    void installsTheFilesOfTheDebianPackageAndRuns() throws IOException, URISyntaxException {
        Profile.require("packages");
        HostSystem.runInNamespaces(
                "rpm-contents.sh",
                directory,
                Executable.root(),
                HostSystem.builtPackage(".x86_64.rpm"),
                HostSystem.builtPackage("_amd64.deb"));
    }
}
