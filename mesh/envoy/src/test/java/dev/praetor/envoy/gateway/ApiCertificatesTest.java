package dev.praetor.envoy.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContent;
import dev.praetor.base.tls.CertificateContentBuilder;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsException;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import java.math.BigInteger;
import java.security.KeyPair;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiCertificatesTest {
    private final KeyPair keys = CertificateAuthority.newKeys();

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void servesTheNewestCertificateOfEachHostWithoutIndentation(int indent) throws TlsException {
        String old = certificate("Shop", 1, "shop.test", "old.test");
        String renewed = certificate("Shop", 2, "shop.test");
        String commonName = certificate("Legacy.test", 1);

        assertThat(served(indent, old, renewed, commonName, certificate("shop.test", 3), certificate("My site", 1)))
                .isEqualTo(Map.of("[old.test]", old, "[shop.test]", renewed, "[legacy.test]", commonName));
        assertThat(served(indent, renewed, old)).containsEntry("[shop.test]", renewed);
    }

    @Test
    void namesTheMetricsOfATcpListenerAfterItsCertificates() throws TlsException {
        String shop = certificate("Shop", 1, "shop.test");

        assertThat(statPrefixes()).containsExactly("upstream.a.default.default.dc1");
        assertThat(statPrefixes(shop)).containsExactly("ingress_upstream_c0");
        assertThat(statPrefixes(shop, certificate("Blog", 1, "blog.test")))
                .containsExactly("ingress_upstream_c0", "ingress_upstream_c1", "ingress_upstream_default");
    }

    private List<String> statPrefixes(String... certificates) {
        return tcpFilterChains(0, certificates).stream()
                .map(chain -> chain.messages("filters").getFirst().string("typed_config.stat_prefix"))
                .toList();
    }

    private String certificate(String commonName, int issued, String... hosts) throws TlsException {
        X500Principal subject = new X500Principal("CN=" + commonName);
        CertificateContent content = new CertificateContentBuilder(
                        subject, Instant.ofEpochSecond(issued), Instant.ofEpochSecond(100))
                .hosts(hosts)
                .build();
        return PemText.of(CertificateAuthority.of(subject, keys).sign(content, BigInteger.ONE, keys.getPublic()));
    }

    private List<Message> tcpFilterChains(int indent, String... certificates) {
        String key = PemText.ofPrivate(keys);
        StringJoiner steps = new StringJoiner(",");
        StringJoiner references = new StringJoiner(",");
        for (int i = 0; i < certificates.length; i++) {
            Map<String, Object> entry = new HashMap<>(Map.of("Kind", "inline-certificate", "Name", "c" + i));
            references.add(Recordings.json(entry));
            entry.put("Certificate", certificates[i].indent(indent));
            entry.put("PrivateKey", key.indent(indent));
            steps.add(Recordings.json(Map.of("config", entry)));
        }
        steps.add("""
            {"config": {"Kind": "api-gateway", "Name": "gw", "Listeners": [{"Name": "l", "Port": 443, "Protocol": "tcp", "TLS": {"Certificates": [%s]}}]}},
            {"config": {"Kind": "tcp-route", "Name": "r", "Parents": [{"Name": "gw"}], "Services": [{"Name": "a"}]}},
            {"service": {"Kind": "api-gateway", "Name": "gw", "Port": 1}}
            """.formatted(references));
        return new ProxyResources(Scenario.ofSteps(steps.toString()), "gw")
                .tree(ResourceType.LISTENER, "a:")
                .messages("filter_chains");
    }

    /** Returns the certificates of a listener's filter chains by their server names. */
    private Map<String, String> served(int indent, String... certificates) {
        Map<String, String> served = new HashMap<>();
        for (Message chain : tcpFilterChains(indent, certificates)) {
            if (chain.get("filter_chain_match.server_names") instanceof List<?> names) {
                Message pair = chain.messages("transport_socket.typed_config.common_tls_context.tls_certificates")
                        .getFirst();
                assertThat(pair.string("private_key.inline_string")).isEqualTo(PemText.ofPrivate(keys));
                served.put(names.toString(), pair.string("certificate_chain.inline_string"));
            }
        }
        return served;
    }
}
