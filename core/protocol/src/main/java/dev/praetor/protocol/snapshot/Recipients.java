package dev.praetor.protocol.snapshot;

import com.exceptionfactory.jagged.FileKey;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The public keys that snapshots are encrypted to, in the <a href="https://age-encryption.org/v1">age</a> format.
 * Praetor never decrypts: that needs a private key, and the library's decryption hangs on truncated files. Thread-safe.
 */
public record Recipients(List<String> keys) {

    /** Snapshots are not encrypted. */
    public static final Recipients NONE = new Recipients(List.of());

    /** The library's header must fit in 64 KiB, and each key takes about 100 bytes. */
    private static final int MAX_KEYS = 256;

    private static final int X25519_LENGTH = 62;

    /** @throws IllegalArgumentException if a key is unusable; the message never quotes a private key */
    public Recipients {
        keys = keys.stream().map(String::strip).toList();
        if (keys.size() > MAX_KEYS) {
            throw new IllegalArgumentException("there are " + keys.size() + " keys, but the limit is " + MAX_KEYS);
        }
        for (int i = 0; i < keys.size(); i++) {
            if (!isUsable(keys.get(i))) {
                throw new IllegalArgumentException("key " + (i + 1) + " " + problem(keys.get(i)));
            }
        }
    }

    /** Encrypts with the key, because a valid encoding can still be an invalid point. */
    private static boolean isUsable(String key) {
        try {
            X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key).getRecipientStanzas(new FileKey());
            return true;
        } catch (GeneralSecurityException | RuntimeException invalid) {
            // The library's message may quote the input.
            return false;
        }
    }

    private static String problem(String key) {
        if (key.toUpperCase(Locale.ROOT).contains("AGE-SECRET-KEY-")) {
            return "is a private key; use its public key, which age-keygen -y prints";
        }
        // Bech32 data has no 1, so a second one ends a plugin's name, as in age1yubikey1... A mistyped X25519 key
        // may contain one too.
        if (key.length() > X25519_LENGTH + 2 && key.matches("age1[a-z0-9._+-]{1,32}1[a-z0-9]{40,}")) {
            return "is for an age plugin or another key type, which Praetor does not support; use the age1... key that"
                    + " age-keygen prints";
        }
        return key.matches("age1[a-z0-9]{0,70}")
                ? "(\"" + key + "\") is not a valid X25519 public key; check it for typos"
                : "is not an X25519 public key; use the age1... key that age-keygen prints";
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Returns an archive that is encrypted as it is written, or the same one if there are no keys. */
    public SavedSnapshot.Archive encrypt(SavedSnapshot.Archive plain) {
        if (isEmpty()) {
            return plain;
        }
        return out -> {
            OutputStream encrypted = open(out);
            plain.writeTo(encrypted);
            // Closing marks the file as complete, so it must not happen after a failure.
            encrypted.close();
        };
    }

    private OutputStream open(OutputStream out) throws IOException {
        try {
            List<RecipientStanzaWriter> writers = new ArrayList<>();
            for (String key : keys) {
                writers.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key));
            }
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(Channels.newChannel(new KeptOpen(out)), writers));
        } catch (GeneralSecurityException failure) {
            throw new IOException("cannot encrypt the snapshot: " + failure.getMessage(), failure);
        }
    }

    private static final class KeptOpen extends FilterOutputStream {

        KeptOpen(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() {}
    }
}
