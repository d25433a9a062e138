package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MembersWithAclsTest {

    private static final String ROOT = "11111111-2222-3333-4444-666666666666";

    @Test
    void explainsAnEmptyListOnlyWhenAclsCausedIt() {
        try (DevAgent agent = DevAgent.start("""
            {"acl": {"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "%s"}}}
            """.formatted(ROOT))) {
            String address = agent.address();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> Run.of(address, "members", "-token=" + ROOT).code() == 0);

            Run anonymous = Run.of(address, "members");
            assertThat(anonymous.code()).isEqualTo(2);
            assertThat(anonymous.out()).isEmpty();
            assertThat(anonymous.error()).contains("No members are visible", "node:read");

            for (String filter : new String[] {"-status=failed", "-filter=Name == none"}) {
                Run filtered = Run.of(address, "members", "-token=" + ROOT, filter);
                assertThat(filtered.code()).isEqualTo(2);
                assertThat(filtered.error()).isEmpty();
            }
        }
    }
}
