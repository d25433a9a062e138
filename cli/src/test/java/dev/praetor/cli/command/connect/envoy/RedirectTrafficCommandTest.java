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
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the scripts without running them. {@code TransparentProxyTest} runs them. */
class RedirectTrafficCommandTest {
    private static final String FLAGS = "-proxy-uid 7 -proxy-inbound-port 20000";
    private static final String EXCLUSIONS = " -consul-dns-port 8600 -exclude-uid envoy -exclude-inbound-port ssh"
            + " -exclude-outbound-port 1:9 -exclude-outbound-cidr 192.0.2.0/255.255.255.0,2001:DB8::/32";

    private static Redirection redirection(boolean hasIpv6, List<String> arguments) throws ClientException {
        Terminal terminal = new Terminal(InputStream.nullInputStream(), System.out, System.err, Map.of());
        RedirectTrafficCommand command = new RedirectTrafficCommand();
        command.parse(arguments, terminal);
        return command.redirection(terminal, () -> hasIpv6);
    }

    private static Redirection redirection(String arguments) throws ClientException {
        return redirection(false, List.of(arguments.split(" ")));
    }

    @Test
    void writesOneTableForBothFamilies() throws ClientException {
        assertThat(NftablesRules.script(redirection(FLAGS + EXCLUSIONS + " -ipv6")))
                .isEqualTo("""
                    add table inet consul_tproxy
                    delete table inet consul_tproxy
                    table inet consul_tproxy {
                      chain proxy_prerouting {
                        type nat hook prerouting priority -99;
                        tcp dport "ssh" return
                        meta l4proto tcp redirect to :20000
                      }
                      chain proxy_output {
                        type nat hook output priority -99;
                        ip daddr 127.0.0.1 udp dport 53 dnat ip to 127.0.0.1:8600
                        ip daddr 127.0.0.1 tcp dport 53 dnat ip to 127.0.0.1:8600
                        ip6 daddr ::1 udp dport 53 dnat ip6 to [::1]:8600
                        ip6 daddr ::1 tcp dport 53 dnat ip6 to [::1]:8600
                        meta skuid "envoy" return
                        meta skuid 7 return
                        ip daddr 192.0.2.0/24 return
                        ip daddr 127.0.0.1 return
                        ip6 daddr 2001:db8::/32 return
                        ip6 daddr ::1 return
                        tcp dport 1 - 9 return
                        meta l4proto tcp redirect to :15001
                      }
                    }
                    """);
    }

    @Test
    void replacesOnlyItsOwnIptablesRules() throws ClientException {
        String current = """
            -N CONSUL_PROXY_OUTPUT
            -A OUTPUT -j DOCKER
            -A OUTPUT -p tcp -j CONSUL_PROXY_OUTPUT
            -A CONSUL_PROXY_OUTPUT -j CONSUL_PROXY_REDIRECT
            """;

        assertThat(IptablesRules.replacement(current, redirection(FLAGS + EXCLUSIONS), Redirection.Family.IPV4)
                        .replace("CONSUL_", ""))
                .isEqualTo("""
                    *nat
                    :PROXY_INBOUND - [0:0]
                    :PROXY_IN_REDIRECT - [0:0]
                    :PROXY_OUTPUT - [0:0]
                    :PROXY_REDIRECT - [0:0]
                    :DNS_REDIRECT - [0:0]
                    -D OUTPUT -p tcp -j PROXY_OUTPUT
                    -A DNS_REDIRECT -p udp -d 127.0.0.1 --dport 53 -j DNAT --to-destination 127.0.0.1:8600
                    -A OUTPUT -p udp -d 127.0.0.1 --dport 53 -j DNS_REDIRECT
                    -A DNS_REDIRECT -p tcp -d 127.0.0.1 --dport 53 -j DNAT --to-destination 127.0.0.1:8600
                    -A OUTPUT -p tcp -d 127.0.0.1 --dport 53 -j DNS_REDIRECT
                    -A OUTPUT -p tcp -j PROXY_OUTPUT
                    -A PROXY_OUTPUT -m owner --uid-owner envoy -j RETURN
                    -A PROXY_OUTPUT -m owner --uid-owner 7 -j RETURN
                    -A PROXY_OUTPUT -d 192.0.2.0/24 -j RETURN
                    -A PROXY_OUTPUT -d 127.0.0.1 -j RETURN
                    -A PROXY_OUTPUT -p tcp --dport 1:9 -j RETURN
                    -A PROXY_OUTPUT -j PROXY_REDIRECT
                    -A PROXY_REDIRECT -p tcp -j REDIRECT --to-port 15001
                    -A PREROUTING -p tcp -j PROXY_INBOUND
                    -A PROXY_INBOUND -p tcp --dport ssh -j RETURN
                    -A PROXY_INBOUND -p tcp -j PROXY_IN_REDIRECT
                    -A PROXY_IN_REDIRECT -p tcp -j REDIRECT --to-port 20000
                    COMMIT
                    """);
    }

    @ParameterizedTest
    @CsvSource({
        "'', false, false",
        "'', true, true",
        "-ipv6=false, true, false",
        "-consul-dns-ip 2001:db8::1, false, true"
    })
    void redirectsIpv6IfTheNamespaceHasIt(String flags, boolean hasIpv6, boolean redirected) throws ClientException {
        String script = NftablesRules.script(redirection(hasIpv6, List.of((FLAGS + " " + flags).split(" "))));

        assertThat(script.contains("meta nfproto ipv6 return")).isNotEqualTo(redirected);
    }

    @Test
    void needsNoIp6tablesForLoopbackAlone() {
        String loopback = "00000000000000000000000000000001 01 80 10 80       lo\n";
        String linkLocal = "fe800000000000000000000000000001 02 40 20 80     eth0\n";

        assertThat(Firewall.hasIpv6(loopback, () -> false)).isFalse();
        assertThat(Firewall.hasIpv6(loopback, () -> true)).isTrue();
        assertThat(Firewall.hasIpv6(loopback + linkLocal, () -> false)).isTrue();
        assertThat(Firewall.hasIpv6("", () -> true)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-proxy-uid",
                "-exclude-uid",
                "-exclude-inbound-port",
                "-exclude-outbound-port",
                "-exclude-outbound-cidr",
                "-consul-dns-ip"
            })
    void rejectsValuesThatAScriptWouldReadAsSyntax(String flag) {
        for (String value : List.of("1 accept", "1;a", "1\n-F", "a\"b", "$a", "-F", "{1}", "1#", "::1/1 drop")) {
            assertThatThrownBy(() ->
                            redirection(false, List.of("-proxy-uid=7", "-proxy-inbound-port=1", flag + "=" + value)))
                    .hasMessageStartingWith("invalid " + flag);
        }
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
            Redirection redirection = redirection("-proxy-uid 7 -proxy-id p -http-addr " + agent.address());

            assertThat(List.of(redirection.inboundPort(), redirection.outboundPort()))
                    .containsExactly(2, 3);
            assertThat(redirection.exclusions().inboundPorts())
                    .map(Redirection.PortRange::first)
                    .containsExactly("4", "5", "6");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-proxy-id p,-proxy-uid is required",
        "-proxy-uid 9-1 -proxy-inbound-port 1,expected a user ID",
        "-proxy-uid 7 -proxy-inbound-port 1 -exclude-inbound-port 9:1,the lower port first",
        "-proxy-uid 7 -proxy-inbound-port 1 -exclude-outbound-cidr 192.0.2.0/33,expected a range",
        "-proxy-uid 7 -proxy-inbound-port 1 -consul-dns-ip ::1 -ipv6=false,remove -ipv6=false",
        "-proxy-uid 7,either -proxy-id",
        "-proxy-uid 7 -proxy-inbound-port 70000,up to 65535",
        "-proxy-uid 7 -proxy-id p -proxy-inbound-port 1,cannot be provided together"
    })
    void rejectsInvalidFlags(String arguments, String message) {
        assertThatThrownBy(() -> redirection(arguments)).hasMessageContaining(message);
    }
}
