package dev.praetor.agent.config;

import static dev.praetor.agent.config.ConfigFixture.assertCollected;
import static dev.praetor.agent.config.ConfigFixture.assertRejected;
import static dev.praetor.agent.config.ConfigFixture.dev;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.key.DnsKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** config.md section 3 and row DNS of 10.1, with the messages and edge cases of Consul 1.21.4. */
class DnsConfigTest {

    @Test
    void splitsAndDeduplicatesRecursors() throws ConfigException {
        RuntimeConfig config =
                dev("{\"recursors\":[\"1.2.3.4 5.6.7.8\",\"1.2.3.4\",\"[::1]:53\",\"\",\"0.0.0.0:53\"]}");
        assertThat(config.remote().recursors()).containsExactly("1.2.3.4", "5.6.7.8", "[::1]:53", "0.0.0.0:53");
    }

    @Test
    void rejectsUnusableRecursorAddresses() {
        assertRejected("{\"recursors\":[\"0.0.0.0\"]}", "DNS recursor address cannot be 0.0.0.0, :: or [::]");
        assertRejected("{\"recursors\":[\"[::]\"]}", "DNS recursor address cannot be 0.0.0.0, :: or [::]");
        assertRejected("{\"recursors\":[\"unix:///x\"]}", "DNS Recursors cannot be unix sockets: unix:///x");
        assertRejected(
                "{\"recursors\":[\"{{ Bog }}\"]}",
                "Invalid DNS recursor template \"{{ Bog }}\": unable to parse template \"{{ Bog }}\": template:"
                        + " sockaddr.Parse:1: function \"Bog\" not defined");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service.x", "dc1.x", "query.", "addr.a.b"})
    void rejectsAltDomainsWithReservedPrefixes(String domain) {
        assertRejected(
                "{\"alt_domain\":\"" + domain + "\"}",
                "alt_domain cannot start with {service,connect,node,query,addr,dc1}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SERVICE.x", "dc2.x", "service", ".service.", "xservice.x", ""})
    void acceptsOtherAltDomains(String domain) throws ConfigException {
        assertThat(dev("{\"alt_domain\":\"" + domain + "\"}").get(DnsKeys.ALT_DOMAIN))
                .isEqualTo(domain);
    }

    @Test
    void rejectsNegativeLimits() {
        assertRejected(
                "{\"dns_config\":{\"udp_answer_limit\":-1}}",
                "dns_config.udp_answer_limit cannot be -1. Must be greater than or equal to zero");
        assertRejected(
                "{\"dns_config\":{\"a_record_limit\":-2}}",
                "dns_config.a_record_limit cannot be -2. Must be greater than or equal to zero");
    }

    @Test
    void rejectsUnknownStrategies() {
        assertCollected(
                "{\"dns_config\":{\"recursor_strategy\":\"RANDOM\"}}",
                "dns_config.recursor_strategy: invalid strategy: \"RANDOM\"");
    }

    @Test
    void rejectsInvalidTtlDurations() {
        assertCollected(
                "{\"dns_config\":{\"service_ttl\":{\"c\":\"\"}}}",
                "dns_config.service_ttl[\"c\"]: invalid duration: \"\": time: invalid duration \"\"");
    }
}
