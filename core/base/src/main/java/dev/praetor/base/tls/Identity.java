package dev.praetor.base.tls;

import dev.praetor.base.pki.Der;
import dev.praetor.base.pki.PemBlock;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A certificate chain and the private key of its leaf, which one side of a connection presents. Immutable.
 *
 * <p>Keys may be RSA, EC or Ed25519, in PKCS #8, PKCS #1 ({@code RSA PRIVATE KEY}) or SEC 1 ({@code EC PRIVATE KEY}).
 * As in Go, encrypted keys are rejected.
 *
 * @param chain leaf first
 */
public record Identity(List<X509Certificate> chain, PrivateKey key) {

    private static final byte INTEGER = 2;
    private static final byte OCTET_STRING = 4;

    public Identity {
        chain = List.copyOf(chain);
    }

    /**
     * Loads an identity from two PEM files, which may be the same file.
     *
     * @throws TlsException with Go's message
     */
    public static Identity load(String certificateFile, String keyFile) throws TlsException {
        return load(certificateFile, keyFile, Set.of());
    }

    /**
     * Like {@link #load(String, String)}, but skips the costly check that the key matches the certificate if the files
     * contain one of the {@code verified} identities.
     */
    public static Identity load(String certificateFile, String keyFile, Set<Identity> verified) throws TlsException {
        return of(PemFiles.read(certificateFile), PemFiles.read(keyFile), verified);
    }

    /**
     * Parses an identity from the contents of two PEM files.
     *
     * @throws TlsException with Go's message
     */
    public static Identity of(byte[] certificates, byte[] key) throws TlsException {
        return of(certificates, key, Set.of());
    }

    private static Identity of(byte[] certificates, byte[] key, Set<Identity> verified) throws TlsException {
        List<X509Certificate> chain = chain(PemBlock.all(certificates));
        PemBlock block = keyBlock(PemBlock.all(key));
        PublicKey expected = chain.getFirst().getPublicKey();
        PrivateKey parsed = parse(block, expected);
        if (!algorithm(parsed.getAlgorithm()).equals(algorithm(expected.getAlgorithm()))) {
            throw new TlsException("tls: private key type does not match public key type");
        }
        Identity identity = new Identity(chain, parsed);
        if (!verified.contains(identity) && !isKeyPair(parsed, expected)) {
            throw new TlsException("tls: private key does not match public key");
        }
        return identity;
    }

    private static List<X509Certificate> chain(List<PemBlock> blocks) throws TlsException {
        List<X509Certificate> chain = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (block.isCertificate()) {
                try {
                    chain.add(block.certificate());
                } catch (CertificateException e) {
                    throw new TlsException("x509: malformed certificate", e);
                }
            }
        }
        if (!chain.isEmpty()) {
            return chain;
        }
        if (blocks.isEmpty()) {
            throw new TlsException("tls: failed to find any PEM data in certificate input");
        }
        if (blocks.stream().anyMatch(PemBlock::isKey)) {
            throw new TlsException(
                    "tls: failed to find certificate PEM data in certificate input, but did find a private"
                            + " key; PEM inputs may have been switched");
        }
        throw new TlsException(
                "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM blocks"
                        + " of the following types: "
                        + blocks.stream().map(PemBlock::type).toList());
    }

    private static PemBlock keyBlock(List<PemBlock> blocks) throws TlsException {
        for (PemBlock block : blocks) {
            if (block.isKey()) {
                return block;
            }
        }
        if (blocks.isEmpty()) {
            throw new TlsException("tls: failed to find any PEM data in key input");
        }
        if (blocks.stream().anyMatch(PemBlock::isCertificate)) {
            throw new TlsException("tls: found a certificate rather than a key in the PEM for the private key");
        }
        throw new TlsException("tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after"
                + " skipping PEM blocks of the following types: "
                + blocks.stream().map(PemBlock::type).toList());
    }

    /** Like Go, ignores the block's label and any bytes after the key. */
    static PrivateKey parse(PemBlock block, PublicKey expected) throws TlsException {
        byte[] bytes = block.bytes();
        // Every encoding is a sequence that starts with a one-byte version. The type of the next field tells them
        // apart.
        int lengthBytes = bytes.length > 1 && bytes[1] < 0 ? bytes[1] & 0x7f : 0;
        int start = 2 + lengthBytes;
        if (block.encrypted() || lengthBytes > 2 || bytes.length < start + 4 || bytes[start] != INTEGER) {
            throw new TlsException("tls: failed to parse private key");
        }
        int length = lengthBytes == 0 ? bytes[1] : new BigInteger(1, bytes, 2, lengthBytes).intValue();
        byte[] key = Arrays.copyOf(bytes, Math.min(bytes.length, start + length));
        return switch (bytes[start + 3]) {
            case INTEGER -> bare("RSA", key, expected);
            case OCTET_STRING -> bare("EC", key, expected);
            default -> pkcs8(key, expected.getAlgorithm());
        };
    }

    /** Decodes a PKCS #1 or SEC 1 key, which does not declare its algorithm. */
    private static PrivateKey bare(String algorithm, byte[] key, PublicKey expected) throws TlsException {
        if (!algorithm.equals(expected.getAlgorithm())) {
            throw new TlsException("tls: private key type does not match public key type");
        }
        return decode(algorithm, Der.pkcs8(expected, key));
    }

    /** A PKCS #8 key declares its own algorithm; the certificate's algorithm is only tried first. */
    private static PrivateKey pkcs8(byte[] bytes, String algorithm) throws TlsException {
        List<String> candidates = new ArrayList<>(List.of("RSA", "EC", "EdDSA"));
        candidates.remove(algorithm);
        candidates.addFirst(algorithm);
        for (String candidate : candidates) {
            try {
                return decode(candidate, bytes);
            } catch (TlsException other) {
                // Wrong algorithm; try the next.
            }
        }
        throw new TlsException("tls: failed to parse private key");
    }

    private static PrivateKey decode(String algorithm, byte[] pkcs8) throws TlsException {
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new TlsException("tls: failed to parse private key", e);
        }
    }

    /** Keys report Ed25519 either as Ed25519 or as EdDSA. */
    private static String algorithm(String name) {
        return name.equals("Ed25519") ? "EdDSA" : name;
    }

    /** Whether a private key matches a public key of the same algorithm. */
    static boolean isKeyPair(PrivateKey key, PublicKey publicKey) throws TlsException {
        String scheme = switch (algorithm(key.getAlgorithm())) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        try {
            byte[] data = {1, 2, 3, 4};
            Signature signer = Signature.getInstance(scheme);
            signer.initSign(key);
            signer.update(data);
            Signature verifier = Signature.getInstance(scheme);
            verifier.initVerify(publicKey);
            verifier.update(data);
            return verifier.verify(signer.sign());
        } catch (GeneralSecurityException e) {
            throw new TlsException("tls: failed to parse private key", e);
        }
    }
}
