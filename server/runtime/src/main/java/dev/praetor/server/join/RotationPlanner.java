package dev.praetor.server.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SubjectKey;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.ClientTrust;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.TlsException;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterAuthorityBuilder;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.join.RotationTables;
import dev.praetor.state.table.StateReader;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates or validates the next cluster CA, and cross-signs it. Stateless. */
public final class RotationPlanner {
    /** Clients limit the length of a certificate path; the JDK allows five intermediates. */
    private static final int MAX_CROSS_SIGNED = 4;

    private static final int MAX_CHAIN_LENGTH = 4;
    private static final int MAX_PEM_LENGTH = 16 * 1024;
    private static final int MIN_RSA_BITS = 2048;
    private static final Duration MIN_LIFETIME = Duration.ofDays(1);

    private RotationPlanner() {}

    /**
     * Returns the rotation to start, or null if the cluster is already rotating to the requested CA or has it.
     *
     * @throws RpcException if the operator's CA is unusable, or another rotation is in progress
     */
    public static @Nullable CaRotation plan(StateReader state, CaRotationOptions options, Instant now) {
        ClusterAuthority current = NodeCertificates.authority(state);
        if (options.certificate().isEmpty() && options.privateKey().isEmpty()) {
            return RotationTables.inProgress(state)
                    ? null
                    : rotation(
                            state,
                            NodeCertificates.newAuthority(
                                    current.datacenter(), current.domain(), current.certTtl(), now),
                            options.crossSign());
        }
        try {
            ClusterAuthority next = parse(current, options);
            Certificate ca = Certificate.parse(next.certificate());
            if (ca.sha256().equals(NodeCertificates.trusted(state).getFirst().sha256())) {
                return null;
            }
            if (RotationTables.inProgress(state)) {
                throw new RpcException(
                        ErrorCode.CONFLICT,
                        JoinErrors.CONFLICT
                                + "a rotation to another CA is in progress; finish it first with: praetor tls ca"
                                + " rotate");
            }
            validate(ca, Certificate.parse(current.certificate()), now);
            CaRotation rotation = rotation(state, next, options.crossSign());
            verifySampleCertificates(
                    ClusterAuthorityBuilder.from(next)
                            .crossSigned(rotation.crossSigned())
                            .build(),
                    now);
            return rotation;
        } catch (PkiException | TlsException | CertificateException e) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST, JoinErrors.INVALID + "cannot use the new CA: " + e.getMessage());
        }
    }

    private static ClusterAuthority parse(ClusterAuthority current, CaRotationOptions options) {
        List<Certificate> chain = field("Certificate", options.certificate(), Certificate::parseAll);
        if (chain.size() > MAX_CHAIN_LENGTH) {
            throw new PkiException("its chain has " + chain.size() + " certificates; the limit is " + MAX_CHAIN_LENGTH);
        }
        for (int i = 1; i < chain.size(); i++) {
            if (!chain.get(i - 1).isIssuedBy(chain.get(i))
                    || chain.get(i).notAfter().isBefore(chain.getFirst().notAfter())) {
                throw new PkiException("certificate " + (i + 1) + " must be the issuer of certificate " + i
                        + " and must not expire before the CA");
            }
        }
        return ClusterAuthorityBuilder.from(current)
                .certificate(pem(chain.stream()))
                .privateKey(field("PrivateKey", options.privateKey(), SigningKey::parse)
                        .pem())
                .build();
    }

    private static <T> T field(String name, String pem, Function<String, T> parser) {
        if (pem.length() > MAX_PEM_LENGTH) {
            throw new PkiException(name + " is longer than " + MAX_PEM_LENGTH + " characters");
        }
        try {
            return parser.apply(pem);
        } catch (PkiException e) {
            throw new PkiException(name + ": " + e.getMessage(), e);
        }
    }

    private static void validate(Certificate ca, Certificate current, Instant now) {
        if (!ca.isAuthority() || !ca.hasSubject()) {
            throw new PkiException("its certificate needs a subject and the basic constraint CA:TRUE");
        }
        if (ca.key().equals(current.key())) {
            throw new PkiException("it has the current CA's key; create a new key");
        }
        KeySpec key = ca.key().spec();
        if (key.type().equals(KeySpec.RSA) && key.bits() < MIN_RSA_BITS) {
            throw new PkiException("its RSA key has " + key.bits() + " bits; the minimum is " + MIN_RSA_BITS);
        }
        if (ca.notBefore().isAfter(now) || ca.notAfter().isBefore(now.plus(MIN_LIFETIME))) {
            throw new PkiException("it is valid from " + ca.notBefore() + " to " + ca.notAfter()
                    + ", but must be valid for the next 24 hours");
        }
    }

    /** Runs the agents' own checks, so that a name constraint or key usage cannot lock them out later. */
    private static void verifySampleCertificates(ClusterAuthority authority, Instant now)
            throws TlsException, CertificateException {
        List<X509Certificate> trusted =
                decode(Certificate.parse(authority.certificate()).pem());
        SubjectKey key = SigningKey.generate(KeySpec.DEFAULT).publicKey();
        for (boolean server : List.of(true, false)) {
            EnrolledNode node = new EnrolledNode("sample", "sample", server, 0, 0);
            X509Certificate[] chain = decode(NodeCertificates.issue(authority, node, key, List.of(), now))
                    .toArray(X509Certificate[]::new);
            ClientTrust.of(trusted).checkClientTrusted(chain, "EC");
            ServerTrust.ofAnyName(trusted).checkServerTrusted(chain, "ECDHE_ECDSA");
        }
    }

    private static List<X509Certificate> decode(String pem) {
        return CaCertificates.certificates(pem.getBytes(UTF_8));
    }

    private static CaRotation rotation(StateReader state, ClusterAuthority next, boolean crossSign) {
        ClusterAuthority current = NodeCertificates.authority(state);
        Certificate old = Certificate.parse(current.certificate());
        Certificate ca = Certificate.parse(next.certificate());
        CaRotation last = RotationTables.rotation(state);
        List<String> retired = new ArrayList<>(last == null || last.retired() == null ? List.of() : last.retired());
        retired.add(old.sha256());
        return new CaRotation(
                ca.sha256(),
                CaRotation.TRUST,
                next.certificate(),
                next.privateKey(),
                crossSign ? crossSign(current, ca) : "",
                old.pem(),
                List.copyOf(retired),
                0);
    }

    private static String crossSign(ClusterAuthority current, Certificate ca) {
        Certificate link = Issuer.of(Certificate.parse(current.certificate()), SigningKey.parse(current.privateKey()))
                .crossSign(ca, new Issuer.Terms(CertificateAuthority.newSerial(), ca.notBefore(), ca.notAfter()));
        // Returning to an earlier CA must not create a loop.
        Stream<Certificate> earlier = NodeCertificates.crossSigned(current).takeWhile(each -> !each.isIssuedBy(ca));
        return pem(Stream.concat(Stream.of(link), earlier).limit(MAX_CROSS_SIGNED));
    }

    private static String pem(Stream<Certificate> certificates) {
        return certificates.map(Certificate::pem).collect(Collectors.joining());
    }
}
