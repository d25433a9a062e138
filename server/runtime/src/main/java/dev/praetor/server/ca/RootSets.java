package dev.praetor.server.ca;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.Validity;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.wire.GoTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Computes the stored roots after a rotation or renewal (semantics.md 12.5). Pure. */
final class RootSets {

    private RootSets() {}

    /** Describes a new active root. */
    static CARoot describe(String rootPem, CAConfiguration config) {
        Certificate root = Certificate.parse(rootPem);
        return new CARootBuilder()
                .id(root.fingerprint())
                .name((config.provider().equals(CAConfiguration.VAULT) ? "Vault" : "Consul") + " CA Primary Cert")
                .serialNumber(root.serial().longValue())
                .signingKeyId(root.keyId())
                .externalTrustDomain(config.clusterId())
                .notBefore(root.notBefore())
                .notAfter(root.notAfter())
                .rootCert(rootPem)
                .active(true)
                .privateKeyType(root.key().spec().type())
                .privateKeyBits(root.key().spec().bits())
                .build();
    }

    /** Returns whether a root has the name and key of an earlier one and a wider validity, and so replaces it. */
    static boolean isRenewal(CARoot root, CARoot earlier) {
        boolean extended =
                root.notAfter().isAfter(earlier.notAfter()) || root.notBefore().isBefore(earlier.notBefore());
        if (!extended
                || root.notAfter().isBefore(earlier.notAfter())
                || root.notBefore().isAfter(earlier.notBefore())) {
            return false;
        }
        try {
            Certificate next = Certificate.parse(root.rootCert());
            Certificate previous = Certificate.parse(earlier.rootCert());
            return next.key().equals(previous.key()) && previous.isIssuedBy(next);
        } catch (PkiException malformed) {
            // A damaged root must not prevent its own replacement.
            return false;
        }
    }

    /** Returns the root with a certificate that its predecessor has signed. */
    static CARoot crossSigned(CARoot root, Certificate crossSigned) {
        return CARootBuilder.from(root)
                .intermediateCerts(List.of(crossSigned.pem()))
                .build();
    }

    /**
     * Returns the root with {@code signing} as the certificate that signs leaves, and without expired intermediates.
     * Earlier signing certificates stay, because leaves that they signed may still be in use. Those that are not valid
     * yet are dropped; otherwise a server whose clock is behind would add one with every renewal.
     *
     * @param passed a time that has certainly passed
     */
    static CARoot signedBy(CARoot root, Certificate signing, Instant now, Instant passed) {
        String fingerprint = signing.fingerprint();
        List<String> intermediates = new ArrayList<>();
        for (String pem : root.intermediates()) {
            Certificate intermediate = Certificate.parse(pem);
            boolean postdated = Validity.isPostdated(intermediate.notBefore(), now)
                    && intermediate.keyId().equals(root.signingKeyId())
                    && !intermediate
                            .key()
                            .equals(Certificate.parse(root.rootCert()).key());
            if (intermediate.notAfter().isAfter(passed)
                    && !postdated
                    && !intermediate.fingerprint().equals(fingerprint)) {
                intermediates.add(pem);
            }
        }
        if (!fingerprint.equals(root.id())) {
            intermediates.add(signing.pem());
        }
        return CARootBuilder.from(root)
                .intermediateCerts(intermediates.isEmpty() ? null : List.copyOf(intermediates))
                .signingKeyId(signing.keyId())
                .build();
    }

    /** Returns the stored roots with a new active one, sorted by ID. Drops those that no valid leaf can need. */
    static List<CARoot> withActive(List<CARoot> stored, CARoot active, Duration leafTtl, Instant now, Instant passed) {
        Instant cutoff = passed.minus(leafTtl.multipliedBy(2));
        List<CARoot> roots = new ArrayList<>(List.of(active));
        for (CARoot root : stored) {
            // A TLS library may pick the expired one of two certificates with the same name and key.
            if (root.id().equals(active.id()) || isRenewal(active, root)) {
                continue;
            }
            if (root.active() || root.rotatedOutAt().equals(GoTime.ZERO)) {
                roots.add(
                        CARootBuilder.from(root).active(false).rotatedOutAt(now).build());
            } else if (root.rotatedOutAt().isAfter(cutoff)) {
                roots.add(root);
            }
        }
        roots.sort(Comparator.comparing(CARoot::id));
        return List.copyOf(roots);
    }
}
