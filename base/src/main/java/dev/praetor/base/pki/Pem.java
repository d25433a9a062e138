package dev.praetor.base.pki;

import dev.praetor.base.tls.PemBlock;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Reads and writes PEM text (RFC 7468). Pure. */
final class Pem {

    private static final int LINE_LENGTH = 64;

    /** Certificates nest about eight levels deep. BouncyCastle's parser is recursive, so input size is bounded. */
    static final int MAX_BLOCK_BYTES = 32 * 1024;

    private Pem() {}

    static String encode(String type, byte[] der) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(der)
                + "\n-----END " + type + "-----\n";
    }

    /** Returns the blocks of a text; at least one. */
    static List<PemBlock> blocks(String text) {
        List<PemBlock> blocks = PemBlock.all(text.getBytes(StandardCharsets.UTF_8));
        if (blocks.isEmpty()) {
            throw new PkiException("no PEM-encoded data found");
        }
        for (PemBlock block : blocks) {
            if (block.bytes().length > MAX_BLOCK_BYTES) {
                throw new PkiException(
                        "PEM block has " + block.bytes().length + " bytes; the limit is " + MAX_BLOCK_BYTES);
            }
        }
        return blocks;
    }
}
