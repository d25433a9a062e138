package dev.praetor.base.pki;

import dev.praetor.base.DeferredSetup;
import dev.praetor.base.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * One block of a PEM file (RFC 7468).
 *
 * @param type the label after BEGIN
 * @param encrypted whether the block's headers mark it as encrypted (RFC 1421)
 * @param bytes the decoded content
 */
public record PemBlock(String type, boolean encrypted, byte[] bytes) {

    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    /** Certificates nest about eight levels deep. BouncyCastle's parser is recursive, so input size is bounded. */
    static final int MAX_BLOCK_BYTES = 32 * 1024;

    /** The result of concatenating two files when the first lacks a final newline. */
    private static final String JOINED = DASHES + BEGIN;

    /**
     * Returns all complete blocks in order, skipping malformed blocks and surrounding text. Allows a byte order mark,
     * spaces within lines, and a block that starts on the line where another ends.
     */
    public static List<PemBlock> all(byte[] file) {
        List<PemBlock> blocks = new ArrayList<>();
        String type = "";
        boolean encrypted = false;
        StringBuilder content = new StringBuilder();
        // Text around the blocks may be in any encoding.
        String text = new String(TextDecoder.withoutMark(file), StandardCharsets.ISO_8859_1);
        for (String untrimmed :
                text.replace(JOINED, DASHES + "\n" + BEGIN).lines().toList()) {
            String line = untrimmed.strip();
            if (line.startsWith(BEGIN) && line.indexOf(DASHES, BEGIN.length()) == line.length() - DASHES.length()) {
                type = line.substring(BEGIN.length(), line.length() - DASHES.length());
                encrypted = false;
                content.setLength(0);
            } else if (line.equals(END + type + DASHES) && !type.isEmpty()) {
                add(blocks, type, encrypted, content.toString());
                type = "";
            } else if (line.indexOf(':') >= 0) {
                encrypted |= line.startsWith("Proc-Type:") && line.endsWith("ENCRYPTED");
            } else {
                content.append(line.replace(" ", "").replace("\t", ""));
            }
        }
        return blocks;
    }

    public static List<PemBlock> all(String text) {
        return all(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the blocks of a text, which must have at least one, and none that is too large to parse. */
    static List<PemBlock> bounded(String text) {
        List<PemBlock> blocks = all(text);
        if (blocks.isEmpty()) {
            throw new PkiException("no PEM-encoded data found");
        }
        for (PemBlock block : blocks) {
            if (block.bytes.length > MAX_BLOCK_BYTES) {
                throw new PkiException(
                        "PEM block has " + block.bytes.length + " bytes; the limit is " + MAX_BLOCK_BYTES);
            }
        }
        return blocks;
    }

    public static String encode(String type, byte[] der) {
        return BEGIN + type + DASHES + "\n" + LINES.encodeToString(der) + "\n" + END + type + DASHES + "\n";
    }

    private static void add(List<PemBlock> blocks, String type, boolean encrypted, String content) {
        try {
            blocks.add(new PemBlock(type, encrypted, Base64.getDecoder().decode(content)));
        } catch (IllegalArgumentException broken) {
            // Like Go, skip a block that is not valid Base64.
        }
    }

    /** Parses the content for use with the JDK's TLS. */
    public X509Certificate certificate() throws CertificateException {
        DeferredSetup.complete();
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        try {
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes));
        } catch (CertificateException rejection) {
            return NamelessCertificate.recover(bytes, factory, rejection);
        }
    }

    public boolean isCertificate() {
        return type.equals("CERTIFICATE");
    }

    public boolean isKey() {
        return type.equals("PRIVATE KEY") || type.endsWith(" PRIVATE KEY");
    }
}
