package dev.praetor.mesh.leaf;

import dev.praetor.model.connect.IssuedCert;
import java.time.Instant;

/**
 * A certificate with its private key, as an agent passes it to its next start.
 *
 * @param issuer the trust domain and signing key that were active when it was requested
 * @param due when to renew it
 */
public record SavedLeaf(LeafKey key, IssuedCert certificate, String issuer, Instant due) {}
