package dev.praetor.server.join;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SubjectKey;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.NodeProof;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.join.RotationTables;
import dev.praetor.state.table.StateReader;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Issues and verifies agent certificates. A certificate's role and DNS names come from the stored node, never from a
 * signing request. Stateless.
 */
public final class NodeCertificates {

    /** The maximum number of IP addresses in a signing request. */
    public static final int MAX_ADDRESSES = 8;

    /** The clock difference between agents that certificates and proofs tolerate. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    /** Rotation is not automatic, so the CA must outlive the cluster. */
    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(50 * 365L);

    private static final List<InetAddress> LOOPBACK = List.of(GoAddress.of("127.0.0.1"), GoAddress.of("::1"));

    private NodeCertificates() {}

    /** Creates a CA. It is valid from 1970, in case the clock is ahead. */
    public static ClusterAuthority newAuthority(String datacenter, String domain, Duration certTtl, Instant now) {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        UUID id = UUID.randomUUID();
        Certificate root = Issuer.root(
                key,
                "Praetor Cluster CA " + id,
                "praetor://cluster/" + id,
                new Issuer.Terms(CertificateAuthority.newSerial(), Instant.EPOCH, now.plus(AUTHORITY_LIFETIME)));
        return new ClusterAuthority(root.pem(), key.pem(), datacenter, domain, certTtl, 0, "");
    }

    /**
     * Returns a node's new certificate, the cross-signed ones and the CA's, as PEM. OpenSSL follows the first issuer that
     * it finds, so the order matters to clients that trust only an earlier CA.
     */
    public static String issue(
            ClusterAuthority authority, EnrolledNode node, SubjectKey key, List<InetAddress> addresses, Instant now) {
        Certificate root = Certificate.parse(authority.certificate());
        SubjectNames names = new SubjectNames(
                NodeClaim.uris(node),
                List.of(
                        (node.server() ? "server." : "client.") + authority.datacenter() + "." + authority.domain(),
                        "localhost"),
                Stream.concat(addresses.stream(), LOOPBACK.stream()).distinct().toList());
        Duration backdating = earlier(authority.certTtl().dividedBy(10), MAX_CLOCK_SKEW);
        Issuer.Terms terms = new Issuer.Terms(
                CertificateAuthority.newSerial(),
                now.minus(backdating),
                earlier(now.plus(authority.certTtl()), root.notAfter()));
        return Issuer.of(root, SigningKey.parse(authority.privateKey()))
                        .leaf(key, names, terms)
                        .pem()
                + crossSigned(authority)
                        .takeWhile(link -> !link.notAfter().isBefore(terms.notAfter()))
                        .map(Certificate::pem)
                        .collect(Collectors.joining())
                + authority.certificate();
    }

    static Stream<Certificate> crossSigned(ClusterAuthority authority) {
        return authority.crossSigned().isEmpty()
                ? Stream.empty()
                : Certificate.parseAll(authority.crossSigned()).stream();
    }

    /**
     * Returns the CAs that the cluster trusts, newest first.
     *
     * @throws RpcException if there is none
     */
    public static List<Certificate> trusted(StateReader state) {
        CaRotation rotation = RotationTables.rotation(state);
        return rotation == null
                ? List.of(Certificate.parse(authority(state).certificate()))
                : rotation.trust().cas();
    }

    private static <T extends Comparable<T>> T earlier(T first, T second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    /**
     * Returns the stored CA.
     *
     * @throws RpcException if there is none
     */
    public static ClusterAuthority authority(StateReader state) {
        ClusterAuthority authority = JoinTables.authority(state);
        if (authority == null) {
            throw new RpcException(ErrorCode.CONFLICT, JoinErrors.NO_AUTHORITY);
        }
        return authority;
    }

    /**
     * Returns the node that signed a request.
     *
     * @throws RpcException if the proof is invalid or the node is no longer enrolled
     */
    public static EnrolledNode authenticate(StateReader state, String method, NodeProof proof, Instant now) {
        List<Certificate> cas = trusted(state);
        Bytes signature = proof.signature();
        try {
            Certificate certificate = Certificate.parse(proof.certificate());
            if (cas.stream().noneMatch(certificate::isIssuedBy)) {
                throw denied("the certificate was not issued by this cluster's CA");
            }
            if (signature == null || !certificate.key().verifies(proof.message(method), signature.array())) {
                throw denied("the request was not signed with the certificate's key");
            }
            if (now.isAfter(certificate.notAfter())) {
                throw denied("the certificate expired at " + certificate.notAfter());
            }
            if (proof.unixSeconds() < now.minus(MAX_CLOCK_SKEW).getEpochSecond()
                    || proof.unixSeconds() > now.plus(MAX_CLOCK_SKEW).getEpochSecond()) {
                throw denied("the clocks of the agent and the server differ by more than "
                        + GoDuration.format(MAX_CLOCK_SKEW));
            }
            return holder(state, certificate);
        } catch (PkiException e) {
            throw denied(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the node that a certificate names, without verifying the certificate.
     *
     * @throws RpcException if the node is not enrolled
     */
    public static EnrolledNode holder(StateReader state, Certificate certificate) {
        NodeClaim claim = NodeClaim.of(certificate.names().uris());
        if (claim == null) {
            throw denied("the certificate does not name a node");
        }
        EnrolledNode node = JoinTables.node(state, claim.name());
        if (node == null || !node.id().equals(claim.id())) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, JoinErrors.notEnrolled(claim.name()));
        }
        return node;
    }

    private static RpcException denied(String reason) {
        return new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied: " + reason);
    }
}
