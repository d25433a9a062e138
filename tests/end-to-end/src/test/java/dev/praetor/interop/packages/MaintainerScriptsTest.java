package dev.praetor.interop.packages;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Installs, upgrades and removes the Debian package with the real dpkg on a scratch system. The checks are in the
 * script.
 */
@Tag("slow")
final class MaintainerScriptsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "installation_bootstraps_nothing",
                "upgrade_keeps_the_original_configuration",
                "upgrade_keeps_an_edited_configuration",
                "upgrade_keeps_a_deleted_configuration_deleted",
                "upgrade_is_a_planned_restart",
                "policy_can_forbid_the_restart",
                "only_purge_disables_the_service",
                "purge_keeps_backups_and_their_owner"
            })
    void scenarioPasses(String scenario, @TempDir Path directory)
            throws IOException, InterruptedException, URISyntaxException {
        HostSystem.require("/usr/bin/deb-systemd-helper");
        HostSystem.runInNamespaces("maintainer-scripts.sh", directory, Executable.root(), Path.of(scenario));
    }
}
