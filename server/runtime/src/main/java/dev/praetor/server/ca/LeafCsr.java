package dev.praetor.server.ca;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.connect.LeafRequest;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A request for a leaf certificate with exactly one SPIFFE ID (semantics.md 12.3). Its checks throw
 * {@link RpcException}.
 */
record LeafCsr(SigningRequest request, SpiffeId id) {

    private static final int MAX_LENGTH = 64 * 1024;

    /** Parses any signing request, at bounded cost. */
    static SigningRequest parseRequest(String pem) {
        if (pem.length() > MAX_LENGTH) {
            throw new RpcException(
                    ErrorCode.INVALID_CSR, "CSR has " + pem.length() + " characters; the limit is " + MAX_LENGTH);
        }
        SigningRequest request;
        try {
            request = SigningRequest.parse(pem);
        } catch (PkiException malformed) {
            throw invalid(malformed);
        }
        int uris = request.names().uris().size();
        if (uris != 1) {
            throw new RpcException(ErrorCode.INVALID_CSR, "CSR SAN contains an invalid number of URIs: " + uris);
        }
        if (request.hasEmail()) {
            throw new RpcException(ErrorCode.INVALID_CSR, "CSR SAN does not allow specifying email addresses");
        }
        return request;
    }

    /** Checks the request's signature, which is too expensive to do before authorization. */
    static void verify(SigningRequest request) {
        try {
            request.verify();
        } catch (PkiException forged) {
            throw invalid(forged);
        }
    }

    private static RpcException invalid(PkiException cause) {
        return new RpcException(ErrorCode.INVALID_CSR, String.valueOf(cause.getMessage()));
    }

    static LeafCsr parse(String pem) {
        SigningRequest request = parseRequest(pem);
        String uri = request.names().uris().getFirst();
        try {
            SpiffeId id = SpiffeId.parse(uri);
            // Permissions apply to the parsed ID, but Vault signs the text and Envoy matches it.
            if (!id.uri().equals(uri)) {
                throw new RpcException(
                        ErrorCode.INVALID_CSR,
                        "SPIFFE ID in CSR is not in canonical form: " + GoQuote.quote(uri) + "; write it as "
                                + GoQuote.quote(id.uri()));
            }
            return new LeafCsr(request, id);
        } catch (IllegalArgumentException malformed) {
            throw new RpcException(String.valueOf(malformed.getMessage()));
        }
    }

    /** Checks the permission for the ID, and that it belongs to this datacenter. */
    void authorize(Permissions permissions, String datacenter) {
        switch (id) {
            case SpiffeId.Service service -> {
                permissions.require(Resource.SERVICE, Access.WRITE, service.service());
                requireDefault("partition", service.partition());
                requireDefault("namespace", service.namespace());
                requireSame("datacenter", service.datacenter(), datacenter);
            }
            case SpiffeId.Agent agent -> {
                permissions.require(Resource.NODE, Access.WRITE, agent.node());
                requireDefault("partition", agent.partition());
            }
            case SpiffeId.MeshGateway gateway -> {
                permissions.require(Resource.MESH, Access.WRITE);
                requireDefault("partition", gateway.partition());
                requireSame("datacenter", gateway.datacenter(), datacenter);
            }
            case SpiffeId.Server server -> {
                permissions.require(Resource.ACL, Access.WRITE);
                requireSame("datacenter", server.datacenter(), datacenter);
            }
            case SpiffeId.Signing _ ->
                throw new RpcException(
                        ErrorCode.INVALID_CSR, "SPIFFE ID in CSR must be a service, mesh-gateway, or agent ID");
        }
    }

    /**
     * Checks that the ID is an agent's.
     *
     * @param node the required node name; null for any
     */
    void requireAgent(@Nullable String node) {
        if (!(id instanceof SpiffeId.Agent agent)) {
            throw new RpcException(ErrorCode.INVALID_CSR, "SPIFFE ID in CSR must be an agent ID: " + id.uri());
        }
        requireDefault("partition", agent.partition());
        if (node != null && !agent.node().equals(node)) {
            throw new RpcException(
                    ErrorCode.INVALID_CSR,
                    "SPIFFE ID in CSR is for the node " + GoQuote.quote(agent.node()) + ", not " + GoQuote.quote(node));
        }
    }

    /** Returns the names to certify. An agent may not know the trust domain yet, so its host is replaced. */
    SubjectNames names(String trustDomain, String domain) {
        SubjectNames names = request.names();
        requireCertifiable(names, trustDomain, domain);
        if (id instanceof SpiffeId.Agent agent) {
            String certified = new SpiffeId.Agent(trustDomain, agent.datacenter(), agent.node()).uri();
            return new SubjectNames(List.of(certified), names.dnsNames(), names.addresses());
        }
        requireSame("trust domain", id.host(), trustDomain);
        return names;
    }

    /** Checks the DNS names of this request, or of the certificate that a provider issued for it. */
    void requireCertifiable(SubjectNames names, String trustDomain, String domain) {
        // Peers identify this cluster's servers by such a name alone.
        String peering = ".peering." + trustDomain.toLowerCase(Locale.ROOT) + ".";
        for (String name : names.dnsNames()) {
            if (!LeafRequest.isHostName(name)) {
                throw new RpcException(
                        ErrorCode.INVALID_CSR, "CSR SAN contains an invalid DNS name: " + GoQuote.quote(name));
            }
            if (!(id instanceof SpiffeId.Server) && (name.toLowerCase(Locale.ROOT) + ".").contains(peering)) {
                throw new RpcException(
                        ErrorCode.INVALID_CSR, "CSR SAN does not allow the server name " + GoQuote.quote(name));
            }
        }
        rejectServerNames(names, domain);
    }

    /**
     * Rejects DNS names that match {@code server.<datacenter>.<domain>}. Consul's agents trust the mesh CA for server
     * connections, so such a leaf could impersonate a server.
     */
    private static void rejectServerNames(SubjectNames names, String domain) {
        for (String name : names.dnsNames()) {
            if (LeafRequest.mayNameAServer(name, domain)) {
                throw new RpcException(
                        ErrorCode.INVALID_CSR, "CSR SAN does not allow the server name " + GoQuote.quote(name));
            }
        }
    }

    /** Builds the response. */
    IssuedCert issued(Certificate leaf, CARoot root, long index) {
        StringBuilder chain = new StringBuilder(leaf.pem());
        root.intermediates().forEach(pem -> chain.append(pem).append(pem.endsWith("\n") ? "" : "\n"));
        IssuedCertBuilder issued = new IssuedCertBuilder()
                .serialNumber(leaf.serialText())
                .certPem(chain.toString())
                .validAfter(leaf.notBefore())
                .validBefore(leaf.notAfter())
                .raftIndex(new RaftIndex(index, index));
        String certified = leaf.names().uris().getFirst();
        IssuedCertBuilder named = switch (id) {
            case SpiffeId.Service service -> issued.service(service.service()).serviceUri(certified);
            case SpiffeId.Agent agent -> issued.agent(agent.node()).agentUri(certified);
            case SpiffeId.MeshGateway _ -> issued.kind("mesh-gateway").kindUri(certified);
            case SpiffeId.Server _ -> issued.serverUri(certified);
            case SpiffeId.Signing _ -> throw new IllegalStateException("not a leaf: " + id.uri());
        };
        return named.build();
    }

    private static void requireSame(String what, String requested, String local) {
        if (!requested.equals(local)) {
            throw new RpcException(
                    ErrorCode.INVALID_CSR,
                    "SPIFFE ID in CSR from a different " + what + ": " + requested + ", we are " + local);
        }
    }

    private static void requireDefault(String what, String value) {
        if (!value.equals(SpiffeId.DEFAULT)) {
            throw new RpcException(
                    ErrorCode.INVALID_CSR,
                    "SPIFFE ID in CSR has the " + what + " " + GoQuote.quote(value)
                            + "; only \"default\" is supported");
        }
    }
}
