package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The encryption layer: a version byte, a nonce and the AES-GCM ciphertext (wire-gossip.md 2.2). Thread-safe. */
final class Encryption {

    /** The overhead of encryption version 1, in bytes. */
    static final int OVERHEAD = 29;

    private static final int PADDED_OVERHEAD = 45;
    private static final int MAX_PADDING = 16;
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Encryption() {}

    /** Encrypts with version 1, leaving {@code headerSize} bytes at the front for a header. */
    static byte[] seal(Bytes key, byte[] plaintext, byte[] aad, int headerSize) {
        byte[] nonce = new byte[NONCE];
        RANDOM.nextBytes(nonce);
        byte[] sealed = new byte[headerSize + plaintext.length + OVERHEAD];
        sealed[headerSize] = 1;
        System.arraycopy(nonce, 0, sealed, headerSize + 1, NONCE);
        try {
            cipher(Cipher.ENCRYPT_MODE, key, nonce, 0, aad)
                    .doFinal(plaintext, 0, plaintext.length, sealed, headerSize + 1 + NONCE);
        } catch (GeneralSecurityException cause) {
            throw new IllegalStateException("AES-GCM encryption failed", cause);
        }
        return sealed;
    }

    /**
     * Decrypts with the first key that works.
     *
     * @throws CodecException with memberlist's message if no key works
     */
    static byte[] open(List<Bytes> keys, byte[] sealed, int from, byte[] aad) throws CodecException {
        int size = sealed.length - from;
        if (size <= 0) {
            throw new CodecException("Cannot decrypt empty payload");
        }
        int version = sealed[from] & 0xff;
        if (version > 1) {
            throw new CodecException("Unsupported encryption version " + version);
        }
        if (size < (version == 0 ? PADDED_OVERHEAD : OVERHEAD)) {
            throw new CodecException("Payload is too small to decrypt: " + size);
        }
        for (Bytes key : keys) {
            byte[] plaintext = open(key, sealed, from, aad);
            if (plaintext != null) {
                return version == 0 ? unpadded(plaintext) : plaintext;
            }
        }
        throw new CodecException("No installed keys could decrypt the message");
    }

    private static byte @Nullable [] open(Bytes key, byte[] sealed, int from, byte[] aad) {
        int start = from + 1 + NONCE;
        try {
            return cipher(Cipher.DECRYPT_MODE, key, sealed, from + 1, aad)
                    .doFinal(sealed, start, sealed.length - start);
        } catch (AEADBadTagException otherKey) {
            return null;
        } catch (GeneralSecurityException cause) {
            throw new IllegalStateException("AES-GCM decryption failed", cause);
        }
    }

    private static Cipher cipher(int mode, Bytes key, byte[] nonce, int at, byte[] aad)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key.array(), "AES"), new GCMParameterSpec(TAG_BITS, nonce, at, NONCE));
        cipher.updateAAD(aad);
        return cipher;
    }

    /**
     * Removes the PKCS #7 padding of version 0. The version byte is not authenticated, so checking every padding byte
     * rejects most messages in which only the version was altered.
     */
    private static byte[] unpadded(byte[] plaintext) throws CodecException {
        int padding = plaintext.length == 0 ? 0 : plaintext[plaintext.length - 1] & 0xff;
        boolean valid = padding > 0 && padding <= MAX_PADDING && padding <= plaintext.length;
        for (int index = plaintext.length - padding; valid && index < plaintext.length; index++) {
            valid = (plaintext[index] & 0xff) == padding;
        }
        if (!valid) {
            throw new CodecException("No installed keys could decrypt the message");
        }
        return Arrays.copyOf(plaintext, plaintext.length - padding);
    }
}
