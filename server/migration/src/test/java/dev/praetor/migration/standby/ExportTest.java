package dev.praetor.migration.standby;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.server.members.ServerTags;
import dev.praetor.state.machine.StateMachine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ExportTest {

    private static Member server(String build) {
        Map<String, String> tags = new ServerTags("dc1", TwoClusters.id(1), 8300, 0, 0, 0, false, 0, true, false).lan();
        tags.put("build", build);
        return ServerTags.member("c", new InetSocketAddress(0), tags);
    }

    private static String release(Member... pool) throws IOException {
        return Export.of(new StateMachine().snapshot(), List.of(pool))
                .target()
                .release()
                .toString();
    }

    @Test
    void targetsTheOldestConsulServerThatHasNotLeft() throws IOException {
        Member old = server("1.15.4:abc");
        Member upgraded = server("1.22.1:abc");
        Member client = ServerTags.member("n", old.address(), Map.of("role", "node", "build", "1.10.0:abc"));
        Member praetor = ServerTags.member(
                "p", old.address(), PraetorTag.addTo(server("1.21.4:0").tags()));

        assertThat(release(upgraded, old, client, praetor)).isEqualTo("1.15.4");
        assertThat(release(upgraded, old.with(MemberStatus.FAILED))).isEqualTo("1.15.4");
        assertThat(release(upgraded, old.with(MemberStatus.LEFT), client, praetor))
                .isEqualTo("1.22.1");
        assertThat(release(praetor)).isEqualTo("1.15");
    }
}
