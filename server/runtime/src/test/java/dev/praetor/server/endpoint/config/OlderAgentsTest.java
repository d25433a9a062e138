package dev.praetor.server.endpoint.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntryCodec;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntryCodec;
import dev.praetor.model.config.gateway.BoundServices;
import dev.praetor.server.members.ServerTags;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OlderAgentsTest {

    @ParameterizedTest
    @CsvSource({"1.15.4:abc, ALIVE, 0", "1.15.4:abc, FAILED, 0", "1.15.4:abc, LEFT, 1", "1.21.4:abc, ALIVE, 1"})
    void boundGatewaysHaveServicesOnlyIfEveryMemberCanDecodeThem(String build, MemberStatus status, int services) {
        Member member = ServerTags.member("n", new InetSocketAddress(0), Map.of("build", build))
                .with(status);
        ConfigEntry bound =
                BoundAPIGatewayConfigEntryCodec.ZERO.withServices(new BoundServices(Map.of("web", List.of())));
        List<ConfigEntry> stored = List.of(MeshConfigEntryCodec.ZERO, bound);

        List<ConfigEntry> sent = new OlderAgents(() -> Stream.of(member)).readable(stored);

        assertThat(sent).hasSize(2).startsWith(MeshConfigEntryCodec.ZERO);
        assertThat(((BoundAPIGatewayConfigEntry) sent.getLast()).services().routes())
                .hasSize(services);
    }
}
