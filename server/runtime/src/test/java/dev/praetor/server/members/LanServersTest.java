package dev.praetor.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LanServersTest {
    @Test
    void restartingServerIsReachableAsAPeerButNotOfferedToClients() {
        Member restarting = TestMembers.with(TestMembers.praetorServer("s1", "id1"), "role", "praetor-reserved");
        LanServers servers = new LanServers("dc1", () -> List.of(restarting));
        servers.refresh();
        assertThat(servers.server("id1").nodeName()).isEqualTo("s1");
        assertThat(servers.alive()).isEmpty();
    }
}
