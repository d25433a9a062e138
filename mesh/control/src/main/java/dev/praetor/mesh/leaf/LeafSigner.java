package dev.praetor.mesh.leaf;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.connect.LeafRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Router;
import java.util.concurrent.Executor;

/** Obtains a certificate for a new private key. */
@FunctionalInterface
public interface LeafSigner {

    /** Returns the certificate together with its private key. */
    Reply<IssuedCert> sign(LeafKey key, String trustDomain, String token);

    /**
     * Returns a signer that calls {@code ConnectCA.Sign}.
     *
     * @param executor generates the keys
     */
    static LeafSigner of(Router router, Executor executor) {
        return (key, trustDomain, token) -> Reply.by(
                        executor, () -> LeafRequest.generate(key.id(trustDomain), key.dnsNames(), key.addresses()))
                .then(request -> router.call(
                                ConnectCaMethods.SIGN, request.toSignRequest(key.datacenter(), token), Caller.SELF)
                        .map(response -> IssuedCertBuilder.from(response.value())
                                .privateKeyPem(request.privateKeyPem())
                                .build()));
    }
}
