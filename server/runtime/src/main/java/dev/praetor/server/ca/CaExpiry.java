package dev.praetor.server.ca;

import dev.praetor.base.pki.Certificate;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * When the mesh CA's certificates expire, for the log, the metrics and {@code doctor}.
 *
 * @param root the earliest expiry in the active root's chain
 * @param signing the expiry of the certificate that signs leaves
 * @param rootLevel how urgently an operator must replace the root; null if there is time, or if it renews itself
 */
public record CaExpiry(
        Instant root, Instant signing, @Nullable Level rootLevel) {
    static CaExpiry of(Authority authority, CaTools tools) {
        Instant root = Certificate.parseAll(authority.root().rootCert()).stream()
                .map(Certificate::notAfter)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return new CaExpiry(
                root,
                authority.signer().certificate().notAfter(),
                authority.provider().renewsRoot()
                        ? null
                        : tools.settings().timings().certificateExpiry().level(root, tools.now()));
    }
}
