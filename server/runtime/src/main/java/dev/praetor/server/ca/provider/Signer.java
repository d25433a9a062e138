package dev.praetor.server.ca.provider;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CAConsulProviderState;
import org.jspecify.annotations.Nullable;

/** One signing key of a provider. Thread-safe; no method blocks. */
public interface Signer {

    /** Returns the root certificate, followed by its issuers if it belongs to an external CA. */
    String rootPem();

    /** Returns the certificate that signs leaves: the root or an intermediate. */
    Certificate certificate();

    /** Returns the data to store in Raft, if any. */
    @Nullable
    CAConsulProviderState state();

    /**
     * Signs a validated request.
     *
     * @param names the request's names, with the correct trust domain
     */
    Reply<Certificate> signLeaf(SigningRequest request, SubjectNames names);

    /** Signs a secondary datacenter's intermediate with the root. */
    Reply<Certificate> signIntermediate(SigningRequest request);

    /** Signs the root that replaces this one. */
    Reply<Certificate> crossSign(Certificate root);

    /** Called once the certificate is in the stored roots, so that the key it replaces can be deleted. */
    default void published() {}

    default boolean canCrossSign() {
        return true;
    }
}
