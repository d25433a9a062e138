package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoBase64;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.codec.KeyringException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Chooses a pool's initial keyring: the keyring file if it exists, otherwise the {@code encrypt} setting, otherwise
 * none (config.md section 4).
 */
public final class KeyringSetup {

    private KeyringSetup() {}

    /**
     * Loads or creates the keyring of a pool.
     *
     * @param encrypt the Base64 key from the configuration; empty if not set
     * @param file the keyring file, or {@code null} if keys are not persisted
     * @param pool {@code LAN} or {@code WAN}, for log messages
     * @return {@code null} if the pool is not encrypted
     * @throws KeyringException if the setting or the file has no valid key
     * @throws IOException if the file cannot be read or written
     */
    public static @Nullable Keyring of(String encrypt, @Nullable Path file, String pool, Logger log)
            throws IOException, KeyringException {
        if (file == null) {
            return encrypt.isEmpty() ? null : new Keyring(decode(encrypt), List.of());
        }
        KeyringFile keys = new KeyringFile(file);
        if (!keys.exists()) {
            if (encrypt.isEmpty()) {
                return null;
            }
            Bytes key = decode(encrypt);
            Keyring keyring = new Keyring(key, List.of());
            keys.create(key);
            return keyring;
        }
        Keyring keyring =
                load(keys, "copy the file from another agent, or delete it and set encrypt to the current gossip key");
        if (!encrypt.isEmpty() && !keyring.keys().contains(decode(encrypt))) {
            log.atWarn()
                    .addKeyValue("keyring", pool)
                    .addKeyValue("file", file)
                    .addKeyValue(
                            "fix",
                            "expected after a key rotation; if the stored key is wrong, stop the agent and delete"
                                    + " this file to use the configured key")
                    .log(" keyring doesn't include key provided with -encrypt, using keyring");
        }
        return keyring;
    }

    /**
     * Like {@link #of}, but a copy of the keyring outside the data directory supersedes the {@code encrypt} setting.
     *
     * @param copy ignored if it is missing or damaged
     */
    public static @Nullable Keyring withCopy(Path copy, String encrypt, @Nullable Path file, String pool, Logger log)
            throws IOException, KeyringException {
        if (file != null && Files.exists(file)) {
            return load(new KeyringFile(file), "delete the file and start again, and the agent restores its keys");
        }
        Keyring keyring;
        try {
            keyring = new KeyringFile(copy).load();
        } catch (IOException | KeyringException unusable) {
            return of(encrypt, file, pool, log);
        }
        if (file != null) {
            KeyringFile restored = new KeyringFile(file);
            restored.create(keyring.primary());
            restored.write(keyring);
        }
        return keyring;
    }

    /** A damaged file is not rebuilt from the configured key, which may have been rotated out long ago. */
    private static Keyring load(KeyringFile keys, String remedy) throws IOException, KeyringException {
        try {
            return keys.load();
        } catch (KeyringException damaged) {
            throw new KeyringException(damaged.getMessage() + "; " + remedy);
        }
    }

    /** Decodes a Base64 key. */
    static Bytes decode(String base64) throws KeyringException {
        GoBase64.Decoded decoded = GoBase64.decode(base64);
        if (!decoded.error().isEmpty()) {
            throw new KeyringException(decoded.error());
        }
        return Bytes.wrap(decoded.bytes());
    }
}
