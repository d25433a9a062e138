package dev.praetor.agent.connect;

import dev.praetor.mesh.leaf.LeafKey;
import dev.praetor.mesh.leaf.SavedLeaf;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The encoding of a {@link SavedLeaf} of a service or a mesh gateway. */
@GoStruct("storedLeaf")
record StoredLeaf(
        boolean meshGateway,
        String datacenter,
        String name,
        @Key("DNSNames") @Nullable List<String> dnsNames,
        IssuedCert certificate,
        String issuer,
        Instant due) {

    static StoredLeaf of(SavedLeaf leaf) {
        LeafKey key = leaf.key();
        return new StoredLeaf(
                key.kind() == LeafKey.Kind.MESH_GATEWAY,
                key.datacenter(),
                key.name(),
                key.dnsNames(),
                leaf.certificate(),
                leaf.issuer(),
                leaf.due());
    }

    SavedLeaf toSaved() {
        LeafKey.Kind kind = meshGateway ? LeafKey.Kind.MESH_GATEWAY : LeafKey.Kind.SERVICE;
        LeafKey key = new LeafKey(kind, datacenter, name, Objects.requireNonNullElse(dnsNames, List.of()), List.of());
        return new SavedLeaf(key, certificate, issuer, due);
    }
}
