package dev.praetor.cli.command.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.join.JoinToken;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinRoutesTest {

    private static final JoinToken TOKEN =
            new JoinToken(false, "dc1", "consul", List.of("10.0.0.1:8501", "10.0.0.2:8501"), "", "");
    private static final List<String> SERVERS = List.of("10.0.0.1:8300", "10.0.0.2:8300");

    @Test
    void usesTheServersOwnAddressesByDefault() {
        JoinRoutes routes = new JoinRoutes(List.of(), "");
        assertThat(routes.joinAddresses(TOKEN)).isEqualTo(TOKEN.addresses());
        assertThat(routes.retryJoin(SERVERS)).isEqualTo(SERVERS);
    }

    @Test
    void namedHostsAlsoGetTheJoinRequest() throws SetupException {
        List<String> named = List.of("lb.example:9300", "[fd00::1]", "provider=aws tag_key=a tag_value=b");
        JoinRoutes routes = new JoinRoutes(named, "");
        routes.validate();
        assertThat(routes.joinAddresses(TOKEN))
                .containsExactly("lb.example:8501", "[fd00::1]:8501", "10.0.0.1:8501", "10.0.0.2:8501");
        assertThat(routes.retryJoin(SERVERS)).isEqualTo(named);
    }

    @Test
    void joinAddressIsAlsoTriedForRpcsUnlessOthersAreNamed() {
        JoinRoutes routes = new JoinRoutes(List.of(), "lb.example:443");
        assertThat(routes.joinAddresses(TOKEN)).startsWith("lb.example:443");
        assertThat(routes.retryJoin(SERVERS)).containsExactly("lb.example:8300", "10.0.0.1:8300", "10.0.0.2:8300");
        assertThat(new JoinRoutes(List.of("rpc"), "lb.example:443").retryJoin(SERVERS))
                .containsExactly("rpc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://lb", "lb:", "lb:0", "lb:70000", ":8300", "[::1", "a b"})
    void rejectsWhatIsNotAnAddress(String address) {
        assertThatThrownBy(new JoinRoutes(List.of(address), "")::validate).hasMessageContaining("-retry-join");
        assertThatThrownBy(new JoinRoutes(List.of(), address)::validate).hasMessageContaining("-join-addr");
    }
}
