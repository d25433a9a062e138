package dev.praetor.base.tls;

import dev.praetor.base.text.TextDecoder;
import java.nio.charset.StandardCharsets;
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

    /** The result of concatenating two files when the first lacks a final newline. */
    private static final String JOINED = DASHES + BEGIN;

    /**
     * Returns all complete blocks in order, skipping malformed blocks and surrounding text. Allows a byte order mark,
     * and a block that starts on the line where another ends.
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
                content.append(line);
            }
        }
        return blocks;
    }

    private static void add(List<PemBlock> blocks, String type, boolean encrypted, String content) {
        try {
            blocks.add(new PemBlock(type, encrypted, Base64.getDecoder().decode(content)));
        } catch (IllegalArgumentException broken) {
            // Like Go, skip a block that is not valid Base64.
        }
    }

    boolean isCertificate() {
        return type.equals("CERTIFICATE");
    }

    boolean isKey() {
        return type.equals("PRIVATE KEY") || type.endsWith(" PRIVATE KEY");
    }
}
