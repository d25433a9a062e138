package dev.praetor.cli.command.connect.envoy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.terminal.Terminal;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the command lines without running them. */
class RedirectTrafficCommandTest {
    private static List<String> commands(String arguments) throws ClientException {
        Terminal terminal = new Terminal(InputStream.nullInputStream(), System.out, System.err, Map.of());
        RedirectTrafficCommand command = new RedirectTrafficCommand();
        command.parse(List.of(arguments.split(" ")), terminal);
        return command.commands(terminal).stream()
                .map(words -> String.join(" ", words)
                        .replaceFirst("^iptables -t nat ", "")
                        .replace("CONSUL_", ""))
                .toList();
    }

    @Test
    void listsTheRulesInOrder() throws ClientException {
        assertThat(commands("-proxy-uid 7 -proxy-inbound-port 20000 -consul-dns-port 8600 -exclude-uid 8"
                        + " -exclude-inbound-port 22 -exclude-outbound-port 1:9 -exclude-outbound-cidr 192.0.2.0/24"))
                .containsExactlyElementsOf("""
                    -N PROXY_INBOUND
                    -N PROXY_IN_REDIRECT
                    -N PROXY_OUTPUT
                    -N PROXY_REDIRECT
                    -N DNS_REDIRECT
                    -A PROXY_REDIRECT -p tcp -j REDIRECT --to-port 15001
                    -A DNS_REDIRECT -p udp -d 127.0.0.1 --dport 53 -j DNAT --to-destination 127.0.0.1:8600
                    -A DNS_REDIRECT -p tcp -d 127.0.0.1 --dport 53 -j DNAT --to-destination 127.0.0.1:8600
                    -A OUTPUT -p udp -d 127.0.0.1 --dport 53 -j DNS_REDIRECT
                    -A OUTPUT -p tcp -d 127.0.0.1 --dport 53 -j DNS_REDIRECT
                    -A OUTPUT -p tcp -j PROXY_OUTPUT
                    -A PROXY_OUTPUT -m owner --uid-owner 7 -j RETURN
                    -A PROXY_OUTPUT -d 127.0.0.1/32 -j RETURN
                    -A PROXY_OUTPUT -j PROXY_REDIRECT
                    -I PROXY_OUTPUT -p tcp --dport 1:9 -j RETURN
                    -I PROXY_OUTPUT -d 192.0.2.0/24 -j RETURN
                    -I PROXY_OUTPUT -m owner --uid-owner 8 -j RETURN
                    -A PROXY_IN_REDIRECT -p tcp -j REDIRECT --to-port 20000
                    -A PREROUTING -p tcp -j PROXY_INBOUND
                    -A PROXY_INBOUND -p tcp -j PROXY_IN_REDIRECT
                    -I PROXY_INBOUND -p tcp --dport 22 -j RETURN
                    """.lines().toList());
    }

    @Test
    void entersTheNamespaceForEveryRule() throws ClientException {
        assertThat(commands("-proxy-uid 7 -proxy-inbound-port 1 -consul-dns-ip 192.0.2.1 -netns /run/netns/a"))
                .allMatch(line -> line.startsWith("nsenter --net=/run/netns/a -- iptables -t nat "))
                .anyMatch(line -> line.endsWith("-p udp --dport 53 -j DNAT --to-destination 192.0.2.1"));
    }

    @Test
    void readsPortsFromTheRegistration() throws ClientException {
        try (FakeAgent agent = new FakeAgent()) {
            agent.respond("GET /v1/agent/service/p", """
                {"Kind": "connect-proxy", "Port": 1, "Proxy": {"DestinationServiceName": "web", "DestinationServiceID": "w",
                 "Config": {"bind_port": "2", "envoy_stats_bind_addr": "0.0.0.0:4"}, "TransparentProxy": {"OutboundListenerPort": 3},
                 "Expose": {"Checks": true, "Paths": [{"ListenerPort": 5}]}}}\
                """);
            agent.respond("GET /v1/agent/checks", """
                {"a": {"ServiceID": "w", "ExposedPort": 6}, "b": {"ServiceID": "w"}, "c": {"ServiceID": "other", "ExposedPort": 9}}\
                """);
            assertThat(commands("-proxy-uid 7 -proxy-id p -http-addr " + agent.address()))
                    .filteredOn(line -> line.contains("port"))
                    .map(line -> line.replaceAll("\\D", ""))
                    .containsExactly("3", "2", "4", "5", "6");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-proxy-id p,-proxy-uid is required",
        "-proxy-uid 7,either -proxy-id",
        "-proxy-uid 7 -proxy-inbound-port 70000,up to 65535",
        "-proxy-uid 7 -proxy-id p -proxy-inbound-port 1,cannot be provided together"
    })
    void rejectsInvalidFlags(String arguments, String message) {
        assertThatThrownBy(() -> commands(arguments)).hasMessageContaining(message);
    }
}
