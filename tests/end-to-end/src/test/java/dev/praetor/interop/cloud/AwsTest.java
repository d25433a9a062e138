package dev.praetor.interop.cloud;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("soak")
final class AwsTest {

    @TempDir
    private Path directory;

    @Test
    void snapshotsGoToSeaweedFsAndRestoreFromIt() {
        String binary = System.getenv().getOrDefault("SEAWEEDFS_BINARY", "");
        Prerequisites.assume(!binary.isEmpty(), "SEAWEEDFS_BINARY is not set");

        IsolatedScript.assertPasses("s3.sh", directory, binary);
    }

    @Test
    void clusterIsRebuiltFromAnEncryptedBackupInSeaweedFs() {
        String binary = System.getenv().getOrDefault("SEAWEEDFS_BINARY", "");
        Prerequisites.assume(!binary.isEmpty(), "SEAWEEDFS_BINARY is not set");
        ExternalProgram.require("age");
        IsolatedScript.assertPasses(
                "rebuild.sh",
                directory,
                binary,
                Executable.root().resolve("docs/operate/failures/rebuild.md").toString());
    }

    @Test
    void uploadAssumesARoleIsRetriedAndPagesThroughOldSnapshots() {
        ExternalProgram.require("python3");

        IsolatedScript.assertPasses("s3-requests.sh", directory);
    }

    @Test
    void agentsJoinThroughEc2AndRunOnlyTheirOwnCommands() {
        ExternalProgram.require("python3");

        IsolatedScript.assertPasses("auto-join.sh", directory);
    }

    @Test
    void meshCaLogsInToVaultWithItsAwsIdentity() {
        String binary = System.getenv().getOrDefault("VAULT_BINARY", "");
        Prerequisites.assume(!binary.isEmpty(), "VAULT_BINARY is not set");
        ExternalProgram.require("python3");

        IsolatedScript.assertPasses("vault-login.sh", directory, binary);
    }

    @Test
    void loginFindsCredentialsInTheEnvironmentInProfilesAndInAnInstanceRole() {
        ExternalProgram.require("python3");
        IsolatedScript.assertPasses("login.sh", directory);
    }
}
