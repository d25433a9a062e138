package dev.praetor.agent.config.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares address templates with the output of go-sockaddr for one machine. */
class TemplatesTest {

    private static final Set<InterfaceFlag> UP = Set.of(InterfaceFlag.UP, InterfaceFlag.BROADCAST);

    private static final LocalHost HOST = new LocalHost(
            List.of(
                    address("lo", Set.of(InterfaceFlag.UP, InterfaceFlag.LOOPBACK), "127.0.0.1/8"),
                    address("lo", Set.of(InterfaceFlag.UP, InterfaceFlag.LOOPBACK), "::1/128"),
                    address("eth0", UP, "10.0.0.5/24"),
                    address("eth0", UP, "10.0.0.6/32"),
                    address("eth0", UP, "2a00:1::5/64"),
                    address("eth0", UP, "fd00:1::5/64"),
                    address("eth0", UP, "fe80::1/64"),
                    address("eth1", UP, "192.168.7.2/30"),
                    address("eth1", UP, "203.0.114.9/28"),
                    address("docker0", UP, "172.17.0.1/16"),
                    address("wg0", UP, "100.64.3.4/10"),
                    address("eth9", Set.of(InterfaceFlag.BROADCAST), "10.9.9.9/8")),
            "eth0");

    private static InterfaceAddress address(String name, Set<InterfaceFlag> flags, String subnet) {
        return new InterfaceAddress(name, flags, Objects.requireNonNull(IpPrefix.parse(subnet)));
    }

    static List<String> responses() throws IOException {
        try (InputStream in = Objects.requireNonNull(TemplatesTest.class.getResourceAsStream("answers.txt"));
                BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            return reader.lines().filter(line -> !line.startsWith("#")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("responses")
    void matchesGoSockaddr(String line) {
        int tab = line.indexOf('\t');
        String actual;
        try {
            actual = "=" + new Templates(HOST).expand(line.substring(0, tab));
        } catch (TemplateException e) {
            actual = "!" + e.text();
        }
        assertThat(actual).as(line.substring(0, tab)).isEqualTo(line.substring(tab + 1));
    }

    @Test
    void prefersTheLargestNetworkWithoutADefaultRoute() throws TemplateException {
        Templates templates = new Templates(new LocalHost(HOST.addresses(), ""));
        assertThat(templates.expand("{{ GetPrivateIP }}")).isEqualTo("100.64.3.4");
        assertThatThrownBy(() -> templates.expand("{{ GetDefaultInterfaces }}"))
                .hasMessageEndingWith("No default interface found");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "math \"address\" \"5\"; sign (+/-) is required for operation \"address\"",
                "math \"volume\" \"+5\"; unsupported math operation: \"volume\"",
                "math \"mask\" \"33\"; must be between 0 and 32",
            })
    void reportsMathErrors(String operation, String message) {
        assertThatThrownBy(() -> new Templates(HOST).expand("{{ GetPrivateInterfaces | " + operation + " }}"))
                .hasMessageContaining("on 10.0.0.5/24: ")
                .hasMessageEndingWith(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{ GetPrivateInterfaces | offset \"-2\" | limit \"1\" | Attr \"address\" }}"})
    void acceptsTheGoSockaddrDocumentationExamples(String template) throws TemplateException {
        assertThat(new Templates(HOST).expand(template)).isEqualTo("172.17.0.1");
    }

    @Test
    void rejectsExcessiveNesting() {
        String deep = "{{ " + "(".repeat(100_000) + " }}";
        assertThatThrownBy(() -> new Templates(HOST).expand(deep)).hasMessageContaining("more than 50 nested blocks");
    }

    @Test
    void sortsManyIncomparableAddresses() throws TemplateException {
        List<InterfaceAddress> many = new ArrayList<>();
        for (int at = 0; at < 200; at++) {
            many.add(address("a", UP, at % 3 == 0 ? "fd00::" + at + "/64" : "10.0.0." + (200 - at) + "/24"));
        }
        String sorted = new Templates(new LocalHost(many, ""))
                .expand("{{ GetAllInterfaces | sort \"address,-private\" | join \"address\" \" \" }}");
        assertThat(sorted.split(" ")).hasSize(200);
    }

    @Test
    void readsTheDefaultRouteOverAGateway() {
        assertThat(LocalHost.interfaceOfDefaultRoute(List.of(
                        "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT",
                        "tun0\t00000000\t00000000\t0001\t0\t0\t0\t00000000\t0\t0\t0",
                        "eth0\t00000000\t0100000A\t0003\t0\t0\t100\t00000000\t0\t0\t0",
                        "eth0\t0000000A\t00000000\t0001\t0\t0\t100\t00FFFFFF\t0\t0\t0")))
                .isEqualTo("eth0");
        assertThat(LocalHost.interfaceOfDefaultRoute(List.of())).isEmpty();
    }
}
