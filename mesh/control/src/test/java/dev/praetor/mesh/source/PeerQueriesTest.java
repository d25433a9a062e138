package dev.praetor.mesh.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.model.peering.TrustBundle;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerQueriesTest {

    @Test
    void theOldestBundleSuppliesTheRootsOfASharedTrustDomain() {
        TrustBundle newer = bundle("a", 9);
        TrustBundle older = bundle("b", 5);
        String roots = older.roots().getFirst();

        assertThat(PeerQueries.usable(List.of(newer, older)))
                .containsExactly(new PeerBundle("a", "x.consul", roots), new PeerBundle("b", "x.consul", roots));
    }

    private static TrustBundle bundle(String peer, long index) {
        Issuer.Terms terms = new Issuer.Terms(BigInteger.ONE, Instant.EPOCH, Instant.EPOCH.plusSeconds(1));
        String root = Issuer.root(SigningKey.generate(KeySpec.DEFAULT), peer, "spiffe://x.consul", terms)
                .pem();
        return new TrustBundle("x.consul", peer, List.of(root), "", index, index);
    }
}
