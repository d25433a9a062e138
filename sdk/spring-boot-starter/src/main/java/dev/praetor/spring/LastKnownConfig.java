package dev.praetor.spring;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The files that let an application start with one import during an outage. Each is replaced atomically, and only its
 * owner can read it.
 *
 * <p>The client's own cache does not suffice. It holds the keys that were <em>received</em> last, and an invalid value
 * would stop the application from starting when nobody can correct the value. So there are two {@linkplain Copy copies}.
 * A third file holds the digests of <em>suspect</em> versions: those that the application rejected or failed to start
 * with. A start during an outage tries the others first.
 */
record LastKnownConfig(Path directory, Import location) {

    /** Holds the number of keys, which reveals a damaged file. No key has this name, because each contains a slash. */
    private static final String COUNT = "count";

    private static final String SUSPECTS = ".suspects";
    private static final int MAX_SUSPECTS = 8;

    /** The copies, in the order in which a start tries them. */
    enum Copy {
        /** The keys that were last in effect completely, so that no value in them was waiting for a restart. */
        VALIDATED(".properties"),
        /** The keys that last completed a start. */
        STARTED(".started.properties");

        private final String suffix;

        Copy(String suffix) {
            this.suffix = suffix;
        }
    }

    Path file(Copy copy) {
        return file(copy.suffix);
    }

    private Path file(String suffix) {
        UUID name = UUID.nameUUIDFromBytes(location.name().getBytes(StandardCharsets.UTF_8));
        return directory.resolve("praetor-config-" + name + suffix);
    }

    SortedMap<String, String> read(Copy copy) throws IOException {
        Properties stored = load(file(copy));
        SortedMap<String, String> keys = new TreeMap<>();
        for (String key : stored.stringPropertyNames()) {
            if (key.startsWith(location.name())) {
                keys.put(key, stored.getProperty(key));
            }
        }
        if (!Integer.toString(keys.size()).equals(stored.getProperty(COUNT))) {
            throw new IOException(file(copy) + " is damaged");
        }
        return keys;
    }

    /** Leaves a file with the same keys alone, so that its time remains that of the last change. */
    void write(Copy copy, SortedMap<String, String> keys) throws IOException {
        setSuspect(keys, false);
        try {
            if (read(copy).equals(keys)) {
                return;
            }
        } catch (IOException missingOrDamaged) {
            // Replaced below.
        }
        Properties stored = new Properties();
        stored.putAll(keys);
        stored.setProperty(COUNT, Integer.toString(keys.size()));
        store(file(copy), stored);
    }

    /** Returns 0 for keys that are not suspect. Otherwise, the more recent the failure, the higher the result. */
    int suspicion(SortedMap<String, String> keys) {
        return suspects().indexOf(digest(keys)) + 1;
    }

    void setSuspect(SortedMap<String, String> keys, boolean suspect) throws IOException {
        List<String> before = suspects();
        List<String> after = new ArrayList<>(before);
        String digest = digest(keys);
        after.remove(digest);
        if (suspect) {
            after.add(digest);
        }
        if (!after.equals(before)) {
            Properties stored = new Properties();
            List<String> latest = after.subList(Math.max(0, after.size() - MAX_SUSPECTS), after.size());
            stored.setProperty("digests", String.join(",", latest));
            store(file(SUSPECTS), stored);
        }
    }

    private List<String> suspects() {
        try {
            return List.of(load(file(SUSPECTS)).getProperty("digests", "").split(","));
        } catch (IOException missingOrDamaged) {
            return List.of();
        }
    }

    private static String digest(SortedMap<String, String> keys) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            keys.forEach((key, text) -> digest.update(
                    (key.length() + ":" + key + text.length() + ":" + text).getBytes(StandardCharsets.UTF_8)));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Properties load(Path file) throws IOException {
        Properties stored = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            stored.load(in);
        } catch (IllegalArgumentException malformed) {
            throw new IOException(file + " is damaged", malformed);
        }
        return stored;
    }

    private void store(Path file, Properties stored) throws IOException {
        Files.createDirectories(directory);
        // Temporary files are created with owner-only permissions.
        Path temporary = Files.createTempFile(directory, "praetor", ".tmp");
        try {
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                stored.store(Channels.newOutputStream(channel), location.toString());
                channel.force(true);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
