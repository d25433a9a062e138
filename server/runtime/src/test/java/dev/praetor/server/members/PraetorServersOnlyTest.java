package dev.praetor.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.EstablishedTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** ARCHITECTURE.md section 8. */
class PraetorServersOnlyTest {

    private static Member member(String name, boolean praetor) {
        Map<String, String> tags = new ServerTags("dc1", "id-" + name, 8300, 0, 0, 0, false, 0, false, false).lan();
        return ServerTags.member(
                name, new InetSocketAddress("127.0.0.1", 8301), praetor ? PraetorTag.addTo(tags) : tags);
    }

    private static String rejection(Member candidate, Member local) {
        return rejection(candidate, local, null);
    }

    private static String rejection(Member candidate, Member local, @Nullable Member wan) {
        return new PraetorServersOnly(Pools.standalone(local, wan), "dc1")
                .rejectionReason(Objects.requireNonNull(ServerMember.of(candidate)));
    }

    @Test
    void acceptsPraetorServers() {
        assertThat(rejection(member("s2", true), member("s1", true))).isEmpty();
    }

    @Test
    void rejectsConsulServer() {
        assertThat(rejection(member("s2", false), member("s1", true))).isEqualTo("it is not a Praetor server");
    }

    @Test
    void rejectsAllWhileConsulServerIsInWanPool() {
        assertThat(rejection(member("s2", true), member("s1", true), member("consul-1.dc1", false)))
                .isEqualTo("server consul-1 of this datacenter is not a Praetor server");
    }

    @Test
    void anEstablishedClusterAddsPeersDespiteAConsulServer() {
        Member established = TestMembers.with(member("s1", true), EstablishedTag.TAG, EstablishedTag.VALUE);

        assertThat(rejection(member("s2", true), established, member("consul-1.dc1", false)))
                .isEmpty();
        assertThat(rejection(member("consul-1", false), established)).isEqualTo("it is not a Praetor server");
    }

    @Test
    void rejectsAllWhileConsulServerIsInLanPool() {
        assertThat(rejection(member("s2", true), member("consul-1", false)))
                .isEqualTo("server consul-1 of this datacenter is not a Praetor server");
    }
}
