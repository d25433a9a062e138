package dev.praetor.cli.command.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.Digests;
import dev.praetor.cli.command.kv.StoredKeys;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Hashes that identify a version without keeping it in memory. */
final class Fingerprint {

    private Fingerprint() {}

    /** Covers the names and the values. */
    static String ofContent(StoredKeys keys) {
        MessageDigest digest = Digests.sha256();
        keys.entries().forEach((name, entry) -> {
            add(digest, name.getBytes(UTF_8));
            add(digest, StoredKeys.valueOf(entry).array());
        });
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Covers the names and the mode. Other users may see it, because it does not help them to guess a value. */
    static String ofLayout(StoredKeys keys, Permissions permissions) {
        MessageDigest digest = Digests.sha256();
        add(digest, permissions.file().getBytes(UTF_8));
        keys.entries().keySet().forEach(name -> add(digest, name.getBytes(UTF_8)));
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }

    private static void add(MessageDigest digest, byte[] bytes) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        digest.update(bytes);
    }
}
