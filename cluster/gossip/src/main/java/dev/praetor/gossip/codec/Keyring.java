package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The encryption keys of a pool. Every key is tried on inbound messages, and the first (primary) key encrypts outbound
 * messages. Never empty. Thread-safe: readers see an immutable list, and writers hold this object's lock.
 */
public final class Keyring {

    private volatile List<Bytes> keys;

    /**
     * Creates a keyring.
     *
     * @throws KeyringException if a key is not 16, 24 or 32 bytes long
     */
    public Keyring(Bytes primary, List<Bytes> others) throws KeyringException {
        check(primary);
        List<Bytes> all = new ArrayList<>();
        all.add(primary);
        for (Bytes key : others) {
            check(key);
            if (!all.contains(key)) {
                all.add(key);
            }
        }
        keys = List.copyOf(all);
    }

    private static void check(Bytes key) throws KeyringException {
        int size = key.length();
        if (size != 16 && size != 24 && size != 32) {
            throw new KeyringException("key size must be 16, 24 or 32 bytes");
        }
    }

    /** Returns an immutable list of all keys, with the primary key first. */
    public List<Bytes> keys() {
        return keys;
    }

    /** Replaces all keys at once. */
    public synchronized void replaceWith(Keyring other) {
        keys = other.keys;
    }

    /** Returns the key used for encryption. */
    public Bytes primary() {
        return keys.getFirst();
    }

    /**
     * Appends a key unless it is already installed.
     *
     * @throws KeyringException if the key is not 16, 24 or 32 bytes long
     */
    public synchronized void add(Bytes key) throws KeyringException {
        check(key);
        if (keys.contains(key)) {
            return;
        }
        List<Bytes> changed = new ArrayList<>(keys);
        changed.add(key);
        keys = List.copyOf(changed);
    }

    /**
     * Makes a key the primary key.
     *
     * @throws KeyringException if the key is not installed
     */
    public synchronized void use(Bytes key) throws KeyringException {
        if (!keys.contains(key)) {
            throw new KeyringException("Requested key is not in the keyring");
        }
        List<Bytes> changed = new ArrayList<>(keys);
        changed.remove(key);
        changed.addFirst(key);
        keys = List.copyOf(changed);
    }

    /**
     * Removes a key if it is installed.
     *
     * @throws KeyringException if it is the primary key
     */
    public synchronized void remove(Bytes key) throws KeyringException {
        if (key.equals(keys.getFirst())) {
            throw new KeyringException("Removing the primary key is not allowed");
        }
        List<Bytes> changed = new ArrayList<>(keys);
        changed.remove(key);
        keys = List.copyOf(changed);
    }
}
