package dev.praetor.interop.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.pki.PemBlock;
import dev.praetor.base.tls.ClientTrust;
import dev.praetor.build.Seed;
import dev.praetor.interop.agent.ExternalProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Praetor accepts no certificate chain that Go's {@code crypto/x509} rejects. It may be stricter. */
@Tag("slow")
@Tag("soak")
final class GoCertificatesTest {

    private static final int LEAF = 0;
    private static final int INTERMEDIATE = 1;
    private static final int ROOT = 2;
    private static final String NAMES = "2.5.29.17";
    private static final String CONSTRAINTS = "2.5.29.30";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String POLICY = der(0x06, "2a0304");
    private static final String ANY_POLICY = der(0x06, "551d2000");
    private static final String URL = text(0x86, "http://a.test/x");

    /** An OID, a valid value of that extension in hex, and more values. */
    private static final List<List<String>> EXTENSIONS = List.of(
            List.of("2.5.29.14", der(0x04, "0102")),
            List.of("2.5.29.15", "03020186", "03020780", "030100"),
            List.of(
                    NAMES,
                    sequence(text(0x82, "a.test"), der(0x87, "0a000001"), URL, text(0x81, "o@a.test")),
                    sequence(der(0x88, "2a03")),
                    sequence()),
            List.of(
                    BASIC_CONSTRAINTS,
                    sequence("0101ff"),
                    sequence("0101ff", "020100"),
                    sequence("0101ff", "020101"),
                    sequence()),
            List.of(
                    CONSTRAINTS,
                    sequence(
                            der(0xa0, sequence(text(0x82, "a.test"))),
                            der(0xa1, sequence(der(0x87, "0b000000ff000000")))),
                    sequence(der(0xa1, sequence(der(0x88, "2a03")))),
                    sequence(),
                    sequence("a000")),
            List.of("2.5.29.31", sequence(sequence(der(0xa0, der(0xa0, URL))))),
            List.of(
                    "2.5.29.32",
                    sequence(sequence(POLICY)),
                    sequence(sequence(ANY_POLICY)),
                    sequence(sequence(POLICY), sequence(POLICY))),
            List.of(
                    "2.5.29.33",
                    sequence(sequence(POLICY, der(0x06, "2a0305"))),
                    sequence(sequence(POLICY, ANY_POLICY))),
            List.of("2.5.29.35", sequence(der(0x80, "0102"))),
            List.of("2.5.29.36", sequence("800105", "810100"), sequence("800100"), sequence("800101")),
            List.of(
                    "2.5.29.37",
                    sequence(der(0x06, "2b06010505070302")),
                    sequence(der(0x06, "2b06010505070301")),
                    sequence(der(0x06, "551d2500")),
                    sequence()),
            List.of("2.5.29.54", "020100"),
            List.of("1.3.6.1.5.5.7.1.1", sequence(sequence(der(0x06, "2b06010505073001"), URL))),
            List.of("2.5.29.18", sequence(text(0x82, "a.test"))),
            List.of("2.16.840.1.113730.1.1", "030200ff"),
            List.of("1.2.3.4", "0500"));

    /** Each is tried as a name and as a constraint, whichever it was meant for. */
    private static final List<String> GENERAL_NAMES = Stream.of(
                    Stream.of(
                                    "a.test",
                                    "db.a.test",
                                    "*.a.test",
                                    "*b.a.test",
                                    ".a.test",
                                    "a.test.",
                                    "b..a.test",
                                    "b c.a.test",
                                    "\u00e9.a.test",
                                    "")
                            .map(name -> text(0x82, name)),
                    Stream.of(
                                    "a.test",
                                    "o@a.test",
                                    "O@A.test",
                                    "o@b@a.test",
                                    "\"o\"@a.test",
                                    "o..p@a.test",
                                    "o@b..a.test",
                                    "@a.test")
                            .map(name -> text(0x81, name)),
                    Stream.of(
                                    "a.test",
                                    "10.0.0.1",
                                    "spiffe://a.test/web",
                                    "spiffe://b..a.test",
                                    "spiffe://a.test:x/",
                                    "spiffe://%61.test",
                                    "spiffe://*.test",
                                    "spiffe://10.0.0.1",
                                    "urn:a.test")
                            .map(name -> text(0x86, name)),
                    Stream.of(
                                    "0a000001",
                                    "0a0000",
                                    "0a000000ff000000",
                                    "0a000000ff00ff00",
                                    "00".repeat(10) + "ffff0a000001",
                                    "00".repeat(10) + "ffff0a000000" + "ff".repeat(13) + "000000")
                            .map(address -> der(0x87, address)))
            .flatMap(names -> names)
            .toList();

    /** @param valid whether Praetor must accept the chain too */
    private record Chain(String changes, List<byte[]> certificates, boolean valid) {}

    private record Change(String name, Consumer<List<CertificateDraft>> apply) {}

    /** The shortest RSA keys that Go accepts, which sign fastest. */
    private final List<KeyPair> keys = List.of(keys("RSA", 1024), keys("RSA", 1024), keys("RSA", 1024));

    private final List<Chain> chains = new ArrayList<>();
    private final Random random = new Random(Seed.VALUE);

    private static KeyPair keys(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String der(int tag, String hex) {
        return "%02x%02x%s".formatted(tag, hex.length() / 2, hex);
    }

    private static String sequence(String... elements) {
        return der(0x30, String.join("", elements));
    }

    private static String text(int tag, String text) {
        return der(tag, HexFormat.of().formatHex(text.getBytes(ISO_8859_1)));
    }

    private static Change at(int position, String name, Consumer<CertificateDraft> change) {
        return new Change(name + " at " + position, chain -> change.accept(chain.get(position)));
    }

    private static Change extension(int position, String oid, boolean critical, String hex) {
        return at(position, oid + (critical ? " critical " : " ") + hex, draft -> draft.with(oid, critical, hex));
    }

    /** The JDK cannot verify such a leaf, so Praetor's own rules are all that applies. */
    private static Change nameless() {
        return at(LEAF, "no subject", draft -> draft.subject = new X500Name(new RDN[0]));
    }

    private static Change signedWith(int position, String algorithm, KeyPair issuerKeys) {
        return new Change(algorithm + " by " + issuerKeys.getPublic().getAlgorithm() + " at " + position, chain -> {
            chain.get(position).algorithm = algorithm;
            chain.get(position + 1).keys = issuerKeys;
            if (position + 1 == ROOT) {
                chain.get(ROOT).algorithm = algorithm;
            }
        });
    }

    private void add(boolean valid, Change... changes) throws Exception {
        List<CertificateDraft> drafts = List.of(
                new CertificateDraft("CN=leaf", "CN=ca", keys.get(LEAF))
                        .with(NAMES, false, sequence(text(0x82, "a.test"))),
                new CertificateDraft("CN=ca", "CN=root", keys.get(INTERMEDIATE))
                        .with(BASIC_CONSTRAINTS, true, sequence("0101ff")),
                new CertificateDraft("CN=root", "CN=root", keys.get(ROOT))
                        .with(BASIC_CONSTRAINTS, true, sequence("0101ff")));
        Stream.of(changes).forEach(change -> change.apply().accept(drafts));
        List<byte[]> certificates = new ArrayList<>();
        for (int position = LEAF; position <= ROOT; position++) {
            certificates.add(drafts.get(position).sign(drafts.get(Math.min(position + 1, ROOT)).keys));
        }
        chains.add(
                new Chain(Stream.of(changes).map(Change::name).collect(Collectors.joining(", ")), certificates, valid));
    }

    private void addWithAndWithoutSubject(Change change) throws Exception {
        add(false, change);
        add(false, change, nameless());
    }

    private void addValidChains() throws Exception {
        add(true);
        add(true, nameless());
        add(true, signedWith(LEAF, "SHA384withECDSA", keys("EC", 384)));
        add(true, signedWith(LEAF, "Ed25519", keys("Ed25519", 255)));
        add(true, signedWith(LEAF, "SHA256withRSAandMGF1", keys.get(INTERMEDIATE)));
        for (List<String> extension : EXTENSIONS) {
            add(true, extension(INTERMEDIATE, extension.getFirst(), false, extension.get(1)));
        }
    }

    private void addFieldChanges() throws Exception {
        for (int position = LEAF; position <= ROOT; position++) {
            addWithAndWithoutSubject(at(
                    position, "expired", draft -> draft.notAfter = Instant.now().minusSeconds(60)));
            addWithAndWithoutSubject(at(position, "early", draft -> draft.notBefore = draft.notAfter));
            addWithAndWithoutSubject(at(position, "negative serial", draft -> draft.serial = -1));
            addWithAndWithoutSubject(at(position, "version 1", draft -> draft.extensions.clear()));
            addWithAndWithoutSubject(at(
                    position,
                    "issuer in upper case",
                    draft -> draft.issuer = new X500Name(draft.issuer.toString().toUpperCase(Locale.ROOT))));
        }
        for (int position = LEAF; position < ROOT; position++) {
            for (String hash : List.of("MD5", "SHA1", "SHA224", "SHA512", "SHA3-256")) {
                addWithAndWithoutSubject(signedWith(position, hash + "withRSA", keys.get(position + 1)));
            }
            addWithAndWithoutSubject(signedWith(position, "SHA1withRSAandMGF1", keys.get(position + 1)));
            addWithAndWithoutSubject(signedWith(position, "SHA256withRSAandMGF1", keys("RSASSA-PSS", 1024)));
            addWithAndWithoutSubject(signedWith(position, "SHA256withRSA", keys("RSA", 768)));
            addWithAndWithoutSubject(signedWith(position, "SHA1withECDSA", keys("EC", 256)));
            addWithAndWithoutSubject(signedWith(position, "Ed448", keys("Ed448", 448)));
        }
    }

    private void addExtensions() throws Exception {
        for (List<String> extension : EXTENSIONS) {
            for (String value : Stream.concat(extension.stream().skip(1), Stream.of("0500", "30"))
                    .toList()) {
                for (int position = LEAF; position <= ROOT; position++) {
                    addWithAndWithoutSubject(extension(position, extension.getFirst(), false, value));
                    addWithAndWithoutSubject(extension(position, extension.getFirst(), true, value));
                }
            }
        }
    }

    private void addNameConstraints() throws Exception {
        for (String constraint : GENERAL_NAMES) {
            for (String name : GENERAL_NAMES) {
                int tree = random.nextBoolean() ? 0xa0 : 0xa1;
                // The JDK ignores a root's constraints.
                add(
                        false,
                        extension(ROOT, CONSTRAINTS, true, sequence(der(tree, sequence(constraint)))),
                        extension(LEAF, NAMES, false, sequence(name)));
            }
            addWithAndWithoutSubject(extension(LEAF, NAMES, false, sequence(constraint)));
        }
    }

    private void addMutations() throws Exception {
        for (int round = 0; round < Seed.rounds(300, 10_000); round++) {
            List<String> extension = EXTENSIONS.get(random.nextInt(EXTENSIONS.size()));
            byte[] value = HexFormat.of().parseHex(extension.get(random.nextInt(1, extension.size())));
            value[random.nextInt(value.length)] ^=
                    (byte) (random.nextBoolean() ? 1 << random.nextInt(8) : random.nextInt());
            addWithAndWithoutSubject(extension(
                    random.nextInt(ROOT + 1),
                    extension.getFirst(),
                    random.nextInt(4) == 0,
                    HexFormat.of().formatHex(value)));
        }
    }

    private static String verdict(Chain chain) throws Exception {
        try {
            List<X509Certificate> parsed = new ArrayList<>();
            for (byte[] der : chain.certificates()) {
                parsed.add(new PemBlock("CERTIFICATE", false, der).certificate());
            }
            ClientTrust.of(List.of(parsed.removeLast()))
                    .checkClientTrusted(parsed.toArray(new X509Certificate[0]), "RSA");
            return "accepted";
        } catch (CertificateException rejected) {
            return String.valueOf(rejected.getMessage());
        }
    }

    @Test
    void acceptsNoChainThatGoRejects(@TempDir Path module) throws Exception {
        ExternalProgram.require("go");
        ExternalProgram.copy("go-x509", module);
        addValidChains();
        addFieldChanges();
        addExtensions();
        addNameConstraints();
        addMutations();
        Files.write(
                module.resolve("chains"),
                chains.stream()
                        .map(chain -> chain.certificates().stream()
                                .map(Base64.getEncoder()::encodeToString)
                                .collect(Collectors.joining(" ")))
                        .toList());

        List<String> go = ExternalProgram.run(module, Map.of(), "go", "run", ".", "chains")
                .lines()
                .toList();

        assertThat(go).hasSameSizeAs(chains);
        List<String> disagreements = new ArrayList<>();
        for (int i = 0; i < chains.size(); i++) {
            String ours = verdict(chains.get(i));
            if (ours.equals("accepted")
                    ? !go.get(i).equals(ours)
                    : chains.get(i).valid()) {
                disagreements.add(chains.get(i).changes() + ": Go: " + go.get(i) + ", Praetor: " + ours);
            }
        }
        assertThat(disagreements)
                .as("%d disagreements on %d chains", disagreements.size(), chains.size())
                .isEmpty();
    }
}
