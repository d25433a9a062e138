package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.http.SharedTls;
import dev.praetor.base.pki.PemBlock;
import java.io.IOException;
import java.math.BigInteger;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Version 1 certificates, name constraints and empty names, where the JDK's rules differ from Go's. */
final class UnusualChainsTest {

    private static final Map<String, Integer> TYPES = Map.of(
            "dns", GeneralName.dNSName,
            "ip", GeneralName.iPAddress,
            "email", GeneralName.rfc822Name,
            "uri", GeneralName.uniformResourceIdentifier,
            "dir", GeneralName.directoryName);

    private static final Map<String, ASN1ObjectIdentifier> ALGORITHMS = Map.of(
            "SHA1withECDSA", X9ObjectIdentifiers.ecdsa_with_SHA1,
            "SHA256withECDSA", X9ObjectIdentifiers.ecdsa_with_SHA256,
            "SHA256withDSA", NISTObjectIdentifiers.dsa_with_sha256);

    private String algorithm = "SHA256withECDSA";
    private Callable<KeyPair> keys = CertificateAuthority::newKeys;

    /** Issues a certificate, which has version 1 if it has no extensions, and is self-signed if it has no issuer. */
    private Identity issue(@Nullable Identity issuer, String commonName, Extension... extensions) throws Exception {
        KeyPair pair = keys.call();
        X500Name subject =
                commonName.isEmpty() ? X500Name.getInstance(new DERSequence()) : new X500Name("CN=" + commonName);
        AlgorithmIdentifier signedWith = new AlgorithmIdentifier(ALGORITHMS.get(algorithm));
        Instant now = Instant.now();
        List<ASN1Encodable> fields = new ArrayList<>(List.of(
                new ASN1Integer(BigInteger.ONE),
                signedWith,
                issuer == null
                        ? subject
                        : X500Name.getInstance(issuer.chain()
                                .getFirst()
                                .getSubjectX500Principal()
                                .getEncoded()),
                sequence(new Time(Date.from(now.minusSeconds(3600))), new Time(Date.from(now.plusSeconds(3600)))),
                subject,
                SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded())));
        if (extensions.length > 0) {
            fields.addFirst(new DERTaggedObject(0, new ASN1Integer(2)));
            fields.add(new DERTaggedObject(3, sequence(extensions)));
        }
        DERSequence content = sequence(fields.toArray(new ASN1Encodable[0]));
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(issuer == null ? pair.getPrivate() : issuer.key());
        signer.update(content.getEncoded());
        byte[] der =
                sequence(content, signedWith, new DERBitString(signer.sign())).getEncoded();
        X509Certificate certificate = new PemBlock("CERTIFICATE", false, der).certificate();
        return new Identity(
                Stream.concat(Stream.of(certificate), issuer == null ? Stream.of() : issuer.chain().stream())
                        .toList(),
                pair.getPrivate());
    }

    private static DERSequence sequence(ASN1Encodable... elements) {
        return new DERSequence(elements);
    }

    private static Extension ca() throws IOException {
        return Extension.create(Extension.basicConstraints, true, new BasicConstraints(true));
    }

    private static GeneralName name(String typed) {
        String[] parts = typed.split(":", 2);
        return new GeneralName(TYPES.get(parts[0]), parts[1]);
    }

    private static Extension altName(String typed) throws IOException {
        return Extension.create(Extension.subjectAlternativeName, false, new GeneralNames(name(typed)));
    }

    /** @param rule a plus to permit or a minus to exclude, then a typed name */
    private static Extension constraint(String rule) throws IOException {
        GeneralSubtree[] trees = {new GeneralSubtree(name(rule.substring(1)))};
        boolean permits = rule.startsWith("+");
        return Extension.create(
                Extension.nameConstraints, true, new NameConstraints(permits ? trees : null, permits ? null : trees));
    }

    /** Returns "accepted" or the error, after checking that clients and servers agree. */
    private static String verdict(Identity peer, Identity root) throws TlsException {
        X509Certificate[] chain = peer.chain().toArray(new X509Certificate[0]);
        try {
            ServerTrust.ofAnyName(root.chain()).checkServerTrusted(chain, "ECDHE_ECDSA");
        } catch (CertificateException rejected) {
            assertThatThrownBy(() -> ClientTrust.of(root.chain()).checkClientTrusted(chain, "EC"))
                    .hasMessageEndingWith(rejected.getMessage());
            return rejected.getMessage();
        }
        assertThatCode(() -> ClientTrust.of(root.chain()).checkClientTrusted(chain, "EC"))
                .doesNotThrowAnyException();
        return "accepted";
    }

    @Test
    void aVersion1CertificateCanBeARootButNotAnIntermediate() throws Exception {
        Identity root = issue(null, "root");
        assertThat(verdict(issue(root, "leaf", altName("dns:a.test")), root)).isEqualTo("accepted");
        assertThat(verdict(issue(issue(root, "ca", ca()), "leaf"), root)).isEqualTo("accepted");
        assertThat(verdict(issue(issue(root, "leaf"), "forged"), root))
                .isEqualTo("x509: certificate is not authorized to sign other certificates");
        Identity notCa = issue(null, "root", altName("dns:a.test"));
        assertThat(verdict(issue(notCa, "leaf"), notCa)).contains("parent certificate cannot sign");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        +ip:10.0.0.0/8      | ip:10.1.2.3                 | accepted
        +ip:10.0.0.0/8      | dns:a.test                  | accepted
        +ip:10.0.0.0/8      | ip:127.0.0.1                | IP address "127.0.0.1" is not permitted by any constraint
        +ip:10.0.0.0/8      | ip:::1                      | IP address "::1" is not permitted by any constraint
        -ip:10.16.0.0/12    | ip:10.32.0.1                | accepted
        -ip:10.16.0.0/12    | ip:10.31.0.1                | is excluded by constraint "10.16.0.0/12"
        -ip:fd00::/16       | ip:fd00::1                  | is excluded by constraint "fd00::/16"
        +dns:a.test         | dns:DB.a.test               | accepted
        +dns:a.test         | dns:aa.test                 | DNS name "aa.test" is not permitted by any constraint
        -dns:db.a.test      | dns:*.a.test                | is excluded by constraint "db.a.test"
        +uri:consul         | uri:spiffe://x.consul:1/web | accepted
        +uri:consul         | uri:spiffe://consul@a.test  | is not permitted by any constraint
        -uri:a.test         | uri:spiffe://10.0.0.1/web   | cannot be matched against constraints
        +email:a.test       | email:ops@a.test            | accepted
        +email:ops@a.test   | email:ops@A.test            | accepted
        +email:ops@a.test   | email:Ops@a.test            | is not permitted by any constraint
        +dir:O=Example      | dns:a.test                  | unhandled critical extension
        """)
    void enforcesTheNameConstraintsOfARoot(String rule, String name, String expected) throws Exception {
        Identity root = issue(null, "root", ca(), constraint(rule));
        assertThat(verdict(issue(root, "leaf", altName(name)), root)).endsWith(expected);
        assertThat(verdict(issue(issue(root, "ca", ca(), altName(name)), "leaf"), root))
                .endsWith(expected);
    }

    @Test
    void acceptsAnEmptyListOfAlternativeNames() throws Exception {
        Extension empty = Extension.create(Extension.subjectAlternativeName, false, new DERSequence());
        Identity root = issue(null, "root", ca(), empty);
        assertThat(verdict(issue(root, "leaf", altName("dns:a.test")), root)).isEqualTo("accepted");
        assertThat(verdict(issue(issue(root, "ca", ca(), empty), "leaf", empty), root))
                .isEqualTo("accepted");
    }

    @Test
    void limitsTheWorkOfNameConstraints() throws Exception {
        GeneralName[] names = new GeneralName[501];
        Arrays.fill(names, name("dns:a"));
        GeneralSubtree[] trees = new GeneralSubtree[500];
        Arrays.fill(trees, new GeneralSubtree(name("dns:b")));
        Extension excluded = Extension.create(Extension.nameConstraints, true, new NameConstraints(null, trees));
        Identity root = issue(null, "root", ca());
        Identity leaf = issue(
                issue(root, "ca", ca(), excluded),
                "leaf",
                Extension.create(Extension.subjectAlternativeName, false, new GeneralNames(names)));
        assertThat(verdict(leaf, root)).isEqualTo("x509: too many names to compare with name constraints");
        // Anyone can make a chain like this, so its constraints must not be evaluated.
        assertThat(verdict(leaf, issue(null, "other", ca()))).isEqualTo("x509: " + ChainValidator.UNKNOWN_AUTHORITY);
    }

    @Test
    void neverVerifiesASignatureWithADsaKey() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("DSA");
        generator.initialize(2048);
        keys = generator::generateKeyPair;
        algorithm = "SHA256withDSA";
        Identity root = issue(null, "root", ca());
        keys = CertificateAuthority::newKeys;
        assertThat(verdict(issue(root, "leaf"), root)).contains("algorithm unimplemented");
        X509Certificate[] chain = {root.chain().getFirst()};
        assertThatThrownBy(() -> new TrustAll().checkClientTrusted(chain, "DSA"))
                .hasMessageEndingWith("*dsa.PublicKey");
        assertThatThrownBy(() -> new TrustAll().checkServerTrusted(chain, "DHE_DSS"))
                .hasMessageEndingWith("*dsa.PublicKey");
    }

    @Test
    void verifiesACertificateWithoutASubject() throws Exception {
        Identity root = issue(null, "root", ca());
        Extension name = altName("dns:a.test");
        assertThat(verdict(issue(root, "", name), root)).isEqualTo("accepted");
        assertThat(verdict(issue(issue(null, "root", ca()), "", name), root)).contains("unknown authority");
        assertThat(verdict(issue(null, "", name), root)).contains("unknown authority");
        Extension unknown = Extension.create(new ASN1ObjectIdentifier("1.2.3.4"), true, DERNull.INSTANCE);
        assertThat(verdict(issue(root, "", name, unknown), root)).endsWith("unhandled critical extension");
        algorithm = "SHA1withECDSA";
        assertThat(verdict(issue(root, "", name), root)).endsWith("insecure algorithm SHA1withECDSA");
    }

    @Test
    void completesAHandshakeWithACertificateWithoutNames() throws Exception {
        Identity server = issue(null, "", altName("ip:127.0.0.1"));
        try (ServerSocket listener = TlsContexts.with(server, new TrustAll())
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, GoAddress.of("127.0.0.1"));
                Socket plain = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket accepted = listener.accept()) {
            Thread handshake = Thread.ofVirtual().start(((SSLSocket) accepted)::getSession);
            SharedTls tls = SharedTls.trusting(server.chain(), SystemCas.of(Map.of()));
            assertThat(((SSLSocket) tls.secure(plain, "127.0.0.1", false))
                            .getSession()
                            .getPeerCertificates())
                    .containsExactly(server.chain().getFirst());
            // Closing drains the input, and blocks forever if the handshake reads the same bytes first.
            handshake.join();
        }
    }
}
