package dev.praetor.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.server.FakeGossip;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldServersTest {

    private final FakeGossip gossip = new FakeGossip();
    private final LanServers servers = new LanServers("dc1", gossip.pools("s1").lan()::members);
    private final OldServers rule = new OldServers(servers);

    private ServerMember start(String build) {
        Member usual = FakeGossip.server("s2", "2", 8300, Map.of());
        Member member = new Member(
                usual.name(), usual.address(), PraetorTag.addTo(usual.tags(), build), usual.status(), usual.versions());
        gossip.alive(member);
        servers.refresh();
        return Objects.requireNonNull(ServerMember.of(member));
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "0.1.0-SNAPSHOT+a75b792, true",
        "0.8.0+107be3b, true",
        "0.8.10+1234567, true",
        "0.9.0+1c43a8e, false",
        "1.0.0+1234567, false",
        "0.10.0+1234567, false",
        "unknown+unknown, false"
    })
    void refusesOnlyAReleaseBeforeThePreviousOne(String build, boolean refused) {
        ServerMember server = start(build);

        String reason = rule.rejection("2", RaftMessage.VOTE);

        assertThat(reason.contains("Upgrade to 0.9.0 first")).isEqualTo(refused);
        assertThat(reason.isEmpty()).isEqualTo(!refused);
        assertThat(new PraetorServersOnly(gossip.pools("s1"), "dc1").rejectionReason(server))
                .isEqualTo(reason);
    }

    @Test
    void acceptsAnUnknownServerAndOneThatReturnsUpgraded() {
        assertThat(rule.rejection("2", RaftMessage.VOTE)).isEmpty();
        start("0.8.0+107be3b");
        start("0.9.0+1c43a8e");

        assertThat(rule.rejection("2", RaftMessage.VOTE)).isEmpty();
    }
}
