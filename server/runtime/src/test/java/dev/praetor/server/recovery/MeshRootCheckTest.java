package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootBuilder;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeshRootCheckTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant END = START.plusSeconds(60);

    @Test
    void failsOutsideTheRootsValidityButIgnoresItsCrossSignedCopy() {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        Certificate certificate =
                Issuer.root(key, "root", "spiffe://a.consul", new Issuer.Terms(BigInteger.ONE, START, END));
        Certificate copy =
                Issuer.of(certificate, key).crossSign(certificate, new Issuer.Terms(BigInteger.TWO, START, START));
        CARoot root = new CARootBuilder()
                .rootCert(certificate.pem())
                .signingKeyId(certificate.keyId())
                .intermediateCerts(List.of(copy.pem()))
                .build();
        assertThat(MeshRootCheck.of(root, END)).isEmpty();
        assertThat(MeshRootCheck.of(root, END.plusSeconds(1)))
                .get()
                .asString()
                .contains("MESH_CA_INVALID", "expired at " + END);
        assertThat(MeshRootCheck.of(root, START.minusSeconds(1)))
                .get()
                .asString()
                .contains("MESH_CA_INVALID", "not valid until " + START);
    }

    @Test
    void reportsADamagedRoot() {
        assertThat(MeshRootCheck.of(new CARootBuilder().rootCert("x").build(), START))
                .get()
                .asString()
                .contains("MESH_CA_INVALID", "damaged");
    }
}
