package dev.praetor.base.pki;

/**
 * The type and size of a key.
 *
 * @param type {@link #EC}, {@link #RSA} or, for a leaf's key, {@link #ED25519}
 */
public record KeySpec(String type, int bits) {

    public static final String EC = "ec";
    public static final String RSA = "rsa";
    public static final String ED25519 = "ed25519";
    public static final KeySpec DEFAULT = new KeySpec(EC, 256);
}
