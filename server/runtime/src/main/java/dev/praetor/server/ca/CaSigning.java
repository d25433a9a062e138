package dev.praetor.server.ca;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.server.ca.provider.StaleSignerException;
import dev.praetor.server.ca.provider.Work;
import dev.praetor.state.connect.CaTables;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;

/** Validates and signs requests on the leader. Thread-safe. */
record CaSigning(CaTools tools, CaManager manager) {

    /**
     * Signs a leaf certificate.
     *
     * @param generatedLocally whether this process generated the request, which proves possession of the key
     * @param authorization throws if the caller may not have this identity
     */
    Reply<IssuedCert> leaf(String pem, boolean generatedLocally, Consumer<LeafCsr> authorization) {
        return Work.on(tools.executor(), () -> LeafCsr.parse(pem)).then(csr -> {
            authorization.accept(csr);
            return ready().then(authority -> {
                SubjectNames names = csr.names(
                        authority.config().trustDomain(),
                        tools.settings().connect().domain());
                return manager.limiter()
                        .run(
                                authority.provider().settings(),
                                () -> generatedLocally
                                        ? sign(csr, names)
                                        : verified(csr.request()).then(_ -> sign(csr, names)));
            });
        });
    }

    /** Uses the latest authority, because the root may have rotated while the request waited for its turn. */
    private Reply<IssuedCert> sign(LeafCsr csr, SubjectNames names) {
        return withAuthority(authority -> {
            requireValid("root", authority.root().notAfter());
            requireValid("intermediate", authority.signer().certificate().notAfter());
            return authority.signer().signLeaf(csr.request(), names).then(leaf -> {
                // Vault also certifies the request's common name.
                csr.requireCertifiable(
                        leaf.names(),
                        authority.config().trustDomain(),
                        tools.settings().connect().domain());
                return manager.log().nextIndex().map(index -> {
                    requireActive(authority);
                    return csr.issued(leaf, authority.root(), index);
                });
            });
        });
    }

    /** Signs a secondary datacenter's intermediate certificate. */
    Reply<String> intermediate(String pem) {
        return Work.on(tools.executor(), () -> LeafCsr.parseRequest(pem))
                .then(this::verified)
                .then(request -> withAuthority(authority -> {
                    String expected = new SpiffeId.Signing(authority.config().trustDomain()).uri();
                    String uri = request.names().uris().getFirst();
                    if (!uri.equalsIgnoreCase(expected)) {
                        throw new RpcException("incoming CSR domain " + GoQuote.quote(uri)
                                + " is not valid for our domain " + GoQuote.quote(expected));
                    }
                    requireValid("root", authority.root().notAfter());
                    return authority.signer().signIntermediate(request).map(signed -> {
                        requireActive(authority);
                        return signed.pem();
                    });
                }));
    }

    /** Runs a step, and once more after reopening the provider if the signer has expired or been replaced. */
    private <T> Reply<T> withAuthority(Function<Authority, Reply<T>> step) {
        return ready().then(manager::refreshIfClockWentBack)
                .then(authority -> Reply.of(authority)
                        .then(step)
                        .otherwise(cause -> cause instanceof StaleSignerException
                                ? manager.refresh(authority)
                                        .otherwise(_ -> Reply.failed(cause))
                                        .then(step)
                                : Reply.failed(cause)))
                .otherwise(cause -> Reply.failed(
                        cause instanceof StaleSignerException
                                ? new RpcException(String.valueOf(cause.getMessage()))
                                : cause));
    }

    private Reply<SigningRequest> verified(SigningRequest request) {
        return Work.on(tools.executor(), () -> {
            LeafCsr.verify(request);
            return request;
        });
    }

    /** A caller that has already seen a new root must not receive a certificate from the old one. */
    private void requireActive(Authority authority) {
        CARoot active = CaTables.activeRoot(tools.state());
        if (active == null || !active.id().equals(authority.root().id())) {
            throw new TryAgainException("the CA's root was rotated while the certificate was being signed");
        }
    }

    private void requireValid(String what, Instant notAfter) {
        if (notAfter.isBefore(tools.now())) {
            throw new StaleSignerException(what + " expired: certificate expired, expiration date: " + notAfter);
        }
    }

    /** Initializes the CA. The cause of a failure may describe the provider, so it appears only in the server's log. */
    Reply<Authority> ready() {
        return manager.ready()
                .otherwise(cause -> Reply.failed(
                        cause instanceof RpcException
                                ? new RpcException(ErrorCode.CA_NOT_INITIALIZED, CaErrors.NOT_INITIALIZED)
                                : cause));
    }
}
