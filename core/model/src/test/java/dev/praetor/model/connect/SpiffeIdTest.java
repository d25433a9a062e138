package dev.praetor.model.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpiffeIdTest {

    @Test
    void roundTripsEveryKind() {
        for (SpiffeId id : List.of(
                new SpiffeId.Service("a.consul", "dc1", "wéb 100%?"),
                new SpiffeId.Service("a.consul", "part", "ns", "dc1", "web"),
                new SpiffeId.Agent("a.consul", "dc1", "n1"),
                new SpiffeId.Server("a.consul", "dc1"),
                new SpiffeId.MeshGateway("a.consul", "dc1"),
                SpiffeId.Signing.ofCluster("A"))) {
            assertThat(SpiffeId.parse(id.uri())).isEqualTo(id);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "https://a.consul/ns/default/dc/dc1/svc/web",
                "spiffe://consul",
                "spiffe://a.consul/",
                "spiffe://b.consul@a.consul/ns/default/dc/dc1/svc/web",
                "spiffe://a.consul/ns/default/dc/dc1/svc/web/x",
                "spiffe://a.consul/ns/default/dc/dc1/svc/web?x",
                "spiffe://a.consul/ns/default/dc/dc1/svc/web#x",
                "spiffe://a.consul/ns/default/dc/dc1/svc/web%4"
            })
    void rejectsMalformedIds(String uri) {
        assertThatThrownBy(() -> SpiffeId.parse(uri))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("SPIFFE ID");
    }

    @Test
    void canonicalPathAdmitsOneSpellingOfEachCharacter() {
        String prefix = "spiffe://a/ns/default/dc/dc1/svc/x";
        for (char character = 0; character < 128; character++) {
            String canonical = new SpiffeId.Service("a", "dc1", "x" + character).uri();
            for (String format : List.of("%c", "%%%02X", "%%%02x")) {
                String uri = prefix + format.formatted((int) character);
                assertThat(uri.matches("spiffe://a" + SpiffeId.Service.CANONICAL_PATH))
                        .as(uri)
                        .isEqualTo(uri.equals(canonical) && character != '/');
            }
        }
    }
}
