package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the ACL tokens in a Consul snapshot are enforced as soon as it is restored. */
@Tag("slow")
final class RestoredAclsTest {

    /** The management token of the cluster that the snapshot came from. */
    private static final String RESTORED_TOKEN = "?token=11111111-1111-1111-1111-111111111111";

    @Test
    void restoredTokensApplyImmediately(@TempDir Path directory) {
        try (TestAgent agent = DefaultDenyAgents.server(directory, Snapshots.WITHOUT_PEERING)) {
            assertThat(agent.get("/v1/kv/app/plain" + RESTORED_TOKEN).statusCode())
                    .isEqualTo(403);

            Snapshots.Response restored =
                    Snapshots.restore(agent.url(), DefaultDenyAgents.AS_ROOT, Snapshots.recorded("full-1.21.4.snap"));
            assertThat(restored.status()).as(restored.text()).isEqualTo(200);

            assertThat(agent.get("/v1/kv/app/plain" + RESTORED_TOKEN).statusCode())
                    .isEqualTo(200);
            assertThat(agent.get("/v1/kv/app/plain").statusCode()).isEqualTo(403);
            assertThat(agent.get("/v1/acl/tokens" + RESTORED_TOKEN).body())
                    .contains("11111111-1111-1111-1111-111111111111");
        }
    }
}
