package dev.praetor.server.endpoint.praetor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.explain.Removal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The owner of a registration determines how to remove it. */
class ExplainListingTest {

    private static Member member(String status, String role) {
        return new Member(
                "n1",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                role.equals("foreign") ? Map.of("role", "node") : PraetorTag.addTo(Map.of("role", role)),
                MemberStatus.valueOf(status),
                new Member.Versions(1, 5, 2, 2, 5, 4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', nullValues = "-", textBlock = """
        ALIVE  | node   | web    | re-registers anything         | agent       | praetor services deregister -datacenter=dc2 -node=n1 -id='a b'
        ALIVE  | foreign | web   | re-registers anything         | agent       | consul services deregister -id='a b'
        ALIVE  | node   | -      | re-registers anything         | agent       | praetor leave
        ALIVE  | consul | consul | servers register themselves   | agent       | praetor leave
        ALIVE  | consul | web    | re-registers anything         | agent       | praetor services deregister -datacenter=dc2 -node=n1 -id='a b'
        FAILED | node   | web    | not responding                | catalog     | praetor services deregister -datacenter=dc2 -node=n1 -id='a b'
        FAILED | node   | -      | not responding                | force-leave | `echo "X-Consul-Token: $(cat "$CONSUL_HTTP_TOKEN_FILE" 2>/dev/null || echo "$CONSUL_HTTP_TOKEN")" | CURL_CA_BUNDLE="${CONSUL_CACERT:-$CURL_CA_BUNDLE}" curl -X PUT -H @- -d '{"Node":"n1"}' "$(echo "${CONSUL_HTTP_ADDR:-127.0.0.1:8500}" | cut -d, -f1)/v1/praetor/remove?dc=dc2"`
        LEFT   | node   | -      | about a minute                | catalog     | `echo "X-Consul-Token: $(cat "$CONSUL_HTTP_TOKEN_FILE" 2>/dev/null || echo "$CONSUL_HTTP_TOKEN")" | CURL_CA_BUNDLE="${CONSUL_CACERT:-$CURL_CA_BUNDLE}" curl -X PUT -H @- -d '{"Node":"n1"}' "$(echo "${CONSUL_HTTP_ADDR:-127.0.0.1:8500}" | cut -d, -f1)/v1/praetor/remove?dc=dc2"`
        -      | -      | web    | until a client deregisters it | catalog     | praetor services deregister -datacenter=dc2 -node=n1 -id='a b'
        """)
    void explainsHowToRemoveIt(String status, String role, String service, String reason, String by, String command) {
        ListingExplainer explainer = new ListingExplainer(
                "dc2",
                "n1",
                service == null
                        ? null
                        : new NodeServiceBuilder().id("a b").service(service).build(),
                status == null ? null : member(status, role),
                false,
                Duration.ZERO);
        assertThat(explainer.reason()).contains(reason).endsWith(".");
        Removal removal = explainer.removal();
        assertThat(removal.by()).isEqualTo(by);
        assertThat(removal.command()).isEqualTo(command);
        assertThat(removal.how()).endsWith(".");
    }
}
