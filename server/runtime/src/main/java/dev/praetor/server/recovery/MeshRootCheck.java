package dev.praetor.server.recovery;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The part of {@code doctor}'s certificate check that concerns the mesh CA. Pure. */
final class MeshRootCheck {

    private MeshRootCheck() {}

    /** Returns a failure if the active root or its signing certificate is invalid. Otherwise the agent's finding applies. */
    static Optional<Observation> of(@Nullable CARoot root, Instant now) {
        if (root == null) {
            return Optional.empty();
        }
        try {
            return checkChain(root, now);
        } catch (PkiException damaged) {
            return Optional.of(
                    Problem.MESH_CA_INVALID.observed("The mesh CA has a damaged certificate: " + damaged.getMessage()));
        }
    }

    private static Optional<Observation> checkChain(CARoot root, Instant now) {
        return check("root", Certificate.parse(root.rootCert()), now)
                .or(() -> root.intermediates().reversed().stream()
                        .map(Certificate::parse)
                        // A cross-signed copy of the root has the root's key, and is meant to expire.
                        .filter(each -> each.keyId().equals(root.signingKeyId())
                                && !each.key()
                                        .equals(Certificate.parse(root.rootCert())
                                                .key()))
                        .findFirst()
                        .flatMap(signing -> check("signing", signing, now)));
    }

    private static Optional<Observation> check(String role, Certificate certificate, Instant now) {
        boolean expired = now.isAfter(certificate.notAfter());
        if (!expired && !now.isBefore(certificate.notBefore())) {
            return Optional.empty();
        }
        return Optional.of(Problem.MESH_CA_INVALID.observed("The mesh CA's " + role + " certificate "
                + (expired
                        ? "expired at " + certificate.notAfter()
                        : "is not valid until " + certificate.notBefore())));
    }
}
