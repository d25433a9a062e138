package dev.praetor.server.wan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.server.members.ServerTags;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DatacentersTest {

    private final Datacenters datacenters = new Datacenters("dc1");

    private static Member server(String name, String datacenter, int port) {
        Map<String, String> tags =
                new TreeMap<>(new ServerTags(datacenter, "id-" + name, port, 0, 0, 0, false, 0, false, false).wan());
        return ServerTags.member(name + "." + datacenter, new InetSocketAddress("127.0.0.1", 8302), tags);
    }

    private void publish(MemberEvent.Kind kind, Member member) {
        datacenters.member(new MemberEvent(kind, member));
    }

    private int selectedPort() {
        return datacenters.server("dc2").address().getPort();
    }

    @Test
    void switchesServerAfterFailure() {
        publish(MemberEvent.Kind.JOINED, server("a", "dc2", 1));
        publish(MemberEvent.Kind.JOINED, server("b", "dc2", 2));
        assertThat(selectedPort()).isEqualTo(1);
        datacenters.failed(datacenters.server("dc2"));
        assertThat(selectedPort()).isEqualTo(2);
        publish(MemberEvent.Kind.FAILED, server("b", "dc2", 2));
        assertThat(selectedPort()).isEqualTo(1);
    }

    @Test
    void keepsFailedServerUntilItLeaves() {
        Member only = server("a", "dc2", 1);
        publish(MemberEvent.Kind.JOINED, only);
        publish(MemberEvent.Kind.FAILED, only);
        assertThat(selectedPort()).isEqualTo(1);
        publish(MemberEvent.Kind.LEFT, only);
        assertThat(datacenters.names()).isEmpty();
        assertThatThrownBy(this::selectedPort).hasMessage("No path to datacenter");
    }

    @Test
    void unreachableDatacenterRecoversOnMemberUpdate() {
        publish(MemberEvent.Kind.JOINED, server("a", "dc2", 1));
        datacenters.markUnresponsive("dc2");
        assertThatThrownBy(this::selectedPort).hasMessage("Remote DC has no server currently reachable");
        assertThat(datacenters.names()).containsExactly("dc2");
        publish(MemberEvent.Kind.UPDATED, server("a", "dc2", 3));
        assertThat(selectedPort()).isEqualTo(3);
    }

    @Test
    void ignoresLocalServers() {
        publish(MemberEvent.Kind.JOINED, server("a", "dc1", 1));
        assertThat(datacenters.names()).isEmpty();
    }
}
