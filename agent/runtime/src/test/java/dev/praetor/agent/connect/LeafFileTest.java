package dev.praetor.agent.connect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.mesh.leaf.LeafKey;
import dev.praetor.mesh.leaf.SavedLeaf;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.request.RaftIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeafFileTest {

    @TempDir
    private Path directory;

    @Test
    void returnsTheCertificatesOfServicesAndGatewaysOnce() {
        List<SavedLeaf> leaves = List.of(
                leaf(LeafKey.service("dc1", "web")),
                leaf(new LeafKey(LeafKey.Kind.SERVICE, "dc1", "ingress", List.of("b.test", "a.test"), List.of())),
                leaf(new LeafKey(LeafKey.Kind.MESH_GATEWAY, "dc1", "mesh-gateway", List.of(), List.of())));
        new LeafFile(directory).save(leaves);
        assertThat(new LeafFile(directory).take()).isEqualTo(leaves);
        assertThat(new LeafFile(directory).take()).isEmpty();
    }

    @Test
    void deletesADamagedFile() throws IOException {
        Files.writeString(directory.resolve("leaf-certificates.json"), "{\"Leaves\": [{");
        assertThat(new LeafFile(directory).take()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    private static SavedLeaf leaf(LeafKey key) {
        IssuedCert certificate = new IssuedCertBuilder()
                .certPem("certificate\n")
                .privateKeyPem("key\n")
                .validAfter(Instant.ofEpochSecond(1000))
                .validBefore(Instant.ofEpochSecond(3000))
                .raftIndex(new RaftIndex(7, 7))
                .build();
        return new SavedLeaf(key, certificate, "issuer", Instant.ofEpochMilli(2_500_123));
    }
}
