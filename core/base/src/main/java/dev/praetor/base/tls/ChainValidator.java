package dev.praetor.base.tls;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.NamelessCertificate;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.DSAPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a certificate chain as Go does, trying every path from the leaf to a trusted CA. Each certificate with the
 * issuer's name is a candidate, trusted ones first. The JDK verifies the chain too. It tries fewer paths and checks
 * more, such as revoked keys and weak algorithms, but ignores a trusted certificate's own validity period, name
 * constraints and usages.
 *
 * <p>The JDK cannot verify a {@link NamelessCertificate}, so for such a leaf these rules are all that authenticates the
 * peer. {@code GoCertificatesTest} checks that they accept nothing that Go rejects. Single use; not thread-safe.
 */
final class ChainValidator {

    static final String UNKNOWN_AUTHORITY = "certificate signed by unknown authority";

    /** The most signatures to check before rejecting a chain, however many paths it has. */
    private static final int MAX_SIGNATURES = 100;

    private static final String ANY_USAGE = "2.5.29.37.0";

    private static final String PSS = "RSASSA-PSS";
    private static final Pattern STRONG_SIGNATURES =
            Pattern.compile("SHA(256|384|512)with(RSA|ECDSA)|Ed25519|ML-DSA.*");
    private static final int MIN_RSA_BITS = 1024;

    /** Go's names for public key types. */
    private static final Map<String, String> KEY_TYPES = Map.of(
            "RSA",
            "*rsa.PublicKey",
            "EC",
            "*ecdsa.PublicKey",
            "EdDSA",
            "ed25519.PublicKey",
            "Ed25519",
            "ed25519.PublicKey");

    private final List<X509Certificate> chain;
    private final List<X509Certificate> trusted;
    private final CertificateUsage usage;
    private final Instant now;
    private int signatures;

    private ChainValidator(X509Certificate[] chain, X509Certificate[] trusted, CertificateUsage usage, Instant now) {
        this.chain = Arrays.asList(chain);
        this.trusted = Arrays.asList(trusted);
        this.usage = usage;
        this.now = now;
    }

    /**
     * Returns Go's error for a chain.
     *
     * @param chain the peer's chain, leaf first
     * @param trusted the trusted CAs
     * @param usage the required key usage
     * @return {@code null} if Go would accept the chain
     */
    static @Nullable String of(
            X509Certificate[] chain, X509Certificate[] trusted, CertificateUsage usage, Instant now) {
        return new ChainValidator(chain, trusted, usage, now).reason();
    }

    private @Nullable String reason() {
        X509Certificate leaf = chain.getFirst();
        String validityError = CertificateRules.validityError(leaf, now);
        if (validityError != null) {
            return validityError;
        }
        return trusted.contains(leaf) ? pathError(List.of(leaf)) : extendPath(new ArrayList<>(List.of(leaf)));
    }

    /** Returns why a path cannot be extended to a trusted CA, or {@code null} if it can. */
    private @Nullable String extendPath(List<X509Certificate> path) {
        X509Certificate certificate = path.getLast();
        String rejection = null;
        String hint = "";
        for (X509Certificate candidate : candidates(certificate)) {
            if (path.contains(candidate)) {
                continue;
            }
            if (++signatures > MAX_SIGNATURES) {
                return "signature check attempts limit reached while verifying certificate chain";
            }
            String signatureError = signatureError(certificate, candidate);
            if (signatureError != null) {
                hint = hint.isEmpty() ? hint(signatureError, candidate) : hint;
                continue;
            }
            String error = issuerError(candidate, path);
            if (error == null) {
                path.add(candidate);
                error = trusted.contains(candidate) ? pathError(path) : extendPath(path);
                path.removeLast();
            }
            if (error == null) {
                return null;
            }
            rejection = error;
        }
        return rejection == null ? UNKNOWN_AUTHORITY + hint : rejection;
    }

    private List<X509Certificate> candidates(X509Certificate certificate) {
        List<X509Certificate> found = new ArrayList<>();
        trusted.stream().filter(each -> isIssuer(each, certificate)).forEach(found::add);
        chain.stream().skip(1).filter(each -> isIssuer(each, certificate)).forEach(found::add);
        return found;
    }

    private static boolean isIssuer(X509Certificate candidate, X509Certificate certificate) {
        return Arrays.equals(
                candidate.getSubjectX500Principal().getEncoded(),
                certificate.getIssuerX500Principal().getEncoded());
    }

    private static String hint(String reason, X509Certificate candidate) {
        String name = X500Names.displayName(candidate.getSubjectX500Principal());
        String displayName = name.isEmpty() ? "serial:" + candidate.getSerialNumber() : name;
        return " (possibly because of " + GoQuote.quote(reason)
                + " while trying to verify candidate authority certificate " + GoQuote.quote(displayName) + ")";
    }

    /** Returns why a candidate is not the certificate's signer, or {@code null} if it is. */
    private static @Nullable String signatureError(X509Certificate certificate, X509Certificate candidate) {
        boolean[] keyUsage = candidate.getKeyUsage();
        // Only version 3 has extensions that can mark a certificate as a CA.
        boolean notCa = candidate.getVersion() >= 3 && candidate.getBasicConstraints() < 0;
        if (notCa || keyUsage != null && !keyUsage[5]) {
            return "x509: invalid signature: parent certificate cannot sign this kind of certificate";
        }
        if (candidate.getPublicKey() instanceof DSAPublicKey
                || candidate.getPublicKey().getAlgorithm().equals(PSS)) {
            // Go supports neither. The JDK does not limit the size of a DSA key, and the peer may have chosen this one.
            return "x509: cannot verify signature: algorithm unimplemented";
        }
        try {
            certificate.verify(candidate.getPublicKey());
            return null;
        } catch (GeneralSecurityException e) {
            return signatureMismatch(certificate.getSigAlgName(), candidate.getPublicKey());
        }
    }

    private static String signatureMismatch(String scheme, PublicKey key) {
        String signed = scheme.endsWith("withRSA") || scheme.equals(PSS)
                ? "RSA"
                : scheme.endsWith("withECDSA") ? "ECDSA" : "Ed25519";
        String type = KEY_TYPES.getOrDefault(key.getAlgorithm(), key.getAlgorithm());
        String expected = KEY_TYPES.get(signed.equals("ECDSA") ? "EC" : signed);
        if (!type.equals(expected)) {
            return "x509: signature algorithm specifies an " + signed + " public key, but have public key of type "
                    + type;
        }
        return signed.equals("RSA") ? "crypto/rsa: verification error" : "x509: " + signed + " verification failure";
    }

    /** Returns why the signer of a path's last certificate is not a valid CA for it, or {@code null} if it is. */
    private @Nullable String issuerError(X509Certificate authority, List<X509Certificate> path) {
        String validityError = CertificateRules.validityError(authority, now);
        if (validityError != null) {
            return validityError;
        }
        if (authority.getBasicConstraints() < 0) {
            // An old certificate may be a root, because the operator chose it. Any leaf could pose as an intermediate.
            return trusted.contains(authority) ? null : "certificate is not authorized to sign other certificates";
        }
        return path.size() - 1 > authority.getBasicConstraints()
                ? "too many intermediates for path length constraint"
                : null;
    }

    private static Set<String> criticalExtensions(X509Certificate certificate) {
        return Objects.requireNonNullElse(certificate.getCriticalExtensionOIDs(), Set.of());
    }

    /** Returns why a path from the leaf to a trusted CA is invalid, or {@code null} if it is valid. */
    private @Nullable String pathError(List<X509Certificate> path) {
        String syntaxError = syntaxError(path.getLast());
        if (syntaxError != null) {
            return syntaxError;
        }
        String nameError = nameError(path);
        if (nameError != null) {
            return nameError;
        }
        if (!path.stream().allMatch(this::isPermitted)) {
            return "certificate specifies an incompatible key usage";
        }
        return weakness(path);
    }

    /**
     * Applies each CA's name constraints to the certificates below it. This is expensive, so it waits until the path is
     * complete. Before that, the CAs may be the peer's own invention.
     */
    private static @Nullable String nameError(List<X509Certificate> path) {
        for (int at = 0; at < path.size(); at++) {
            byte[] constraints = path.get(at).getExtensionValue(CertificateExtensions.NAME_CONSTRAINTS);
            if (constraints != null) {
                boolean critical = criticalExtensions(path.get(at)).contains(CertificateExtensions.NAME_CONSTRAINTS);
                String error = CaConstraints.rejection(constraints, critical, path.subList(0, at));
                if (error != null) {
                    return error;
                }
            }
        }
        return null;
    }

    /** Also covers the presented certificates that are not on the path. */
    private @Nullable String syntaxError(X509Certificate root) {
        for (X509Certificate certificate :
                Stream.concat(chain.stream(), Stream.of(root)).distinct().toList()) {
            String error = certificate.getSerialNumber().signum() < 0
                    ? "negative serial number"
                    : CertificateExtensions.error(certificate);
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    private static @Nullable String weakness(List<X509Certificate> path) {
        for (X509Certificate certificate : path) {
            if (certificate.getPublicKey() instanceof RSAPublicKey key
                    && key.getModulus().bitLength() < MIN_RSA_BITS) {
                return "insecure RSA key of " + key.getModulus().bitLength() + " bits";
            }
            if (certificate.equals(path.getLast())) {
                continue;
            }
            if (!hasStrongSignature(certificate)) {
                return "cannot verify signature: insecure algorithm " + certificate.getSigAlgName();
            }
            // Only the JDK evaluates policies.
            if (path.getFirst() instanceof NamelessCertificate
                    && (certificate.getExtensionValue(CertificateExtensions.POLICY_CONSTRAINTS) != null
                            || certificate.getExtensionValue(CertificateExtensions.POLICY_MAPPINGS) != null)) {
                return "cannot apply policy constraints to a certificate without a subject or issuer";
            }
        }
        return null;
    }

    private static boolean hasStrongSignature(X509Certificate certificate) {
        if (!certificate.getSigAlgName().equals(PSS)) {
            return STRONG_SIGNATURES.matcher(certificate.getSigAlgName()).matches();
        }
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance(PSS);
            parameters.init(certificate.getSigAlgParams());
            PSSParameterSpec pss = parameters.getParameterSpec(PSSParameterSpec.class);
            String hash = "SHA-" + pss.getSaltLength() * Byte.SIZE;
            return hash.matches("SHA-(256|384|512)")
                    && pss.getDigestAlgorithm().equals(hash)
                    && pss.getMGFParameters() instanceof MGF1ParameterSpec mask
                    && mask.getDigestAlgorithm().equals(hash);
        } catch (GeneralSecurityException | IOException malformed) {
            return false;
        }
    }

    private boolean isPermitted(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage.identifier()) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException failure) {
            return false;
        }
    }
}
