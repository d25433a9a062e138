package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.server.members.ServerTags;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteOriginsTest {

    private List<Member> lan = List.of(
            member("s1", "10.0.0.1", "consul"),
            member("c1", "10.0.0.2", "node"),
            member("c2", "10.0.0.3", "node"),
            member("c3", "10.0.0.3", "node"));
    private final WriteOrigins origins =
            new WriteOrigins(() -> lan, () -> List.of(member("s1.dc2", "10.1.0.1", "consul")));

    private static Member member(String name, String address, String role) {
        return ServerTags.member(
                name, new InetSocketAddress(InetAddress.ofLiteral(address), 8301), Map.of("role", role));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an agent names itself, 10.0.0.2, c1, c1",
        "an agent names another, 10.0.0.2, s1, c1",
        "an older agent names nobody, 10.0.0.2, '', c1",
        "agents share an address, 10.0.0.3, c3, c3",
        "one of them names another, 10.0.0.3, c1, 10.0.0.3",
        "a server forwards, 10.0.0.1, c1, c1",
        "an older server forwards, 10.0.0.1, '', ''",
        "another datacenter forwards, 10.1.0.1, far, far",
        "the sender is no member, 10.0.0.9, c1, 10.0.0.9"
    })
    void recordsOnlyANodeThatTheSenderMayName(String scenario, String sender, String reported, String recorded) {
        assertThat(origins.verify(new WriteOrigin("::1", reported), InetAddress.ofLiteral(sender), ""))
                .as(scenario)
                .isEqualTo(new WriteOrigin("::1", recorded));
    }

    @Test
    void followsMembershipChanges() {
        InetAddress sender = InetAddress.ofLiteral("10.0.0.2");
        assertThat(origins.verify(WriteOrigin.UNKNOWN, sender, "")).isEqualTo(new WriteOrigin("10.0.0.2", "c1"));
        lan = List.of(member("replacement", "10.0.0.2", "node"));
        assertThat(origins.verify(WriteOrigin.UNKNOWN, sender, "").node()).isEqualTo("replacement");
        assertThat(origins.verify(new WriteOrigin("", "behind-nat"), sender, "behind-nat")
                        .node())
                .isEqualTo("behind-nat");
        assertThat(origins.verify(new WriteOrigin("", "other"), sender, "behind-nat")
                        .node())
                .isEqualTo("replacement");
    }
}
