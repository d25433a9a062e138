package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.GoBase64;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextException;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.codec.KeyringException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A pool's keyring file ({@code serf/local.keyring} or {@code serf/remote.keyring}): a JSON array of Base64 keys,
 * primary first (wire-gossip.md section 9). The file is readable only by its owner and is replaced atomically, so a
 * crash leaves either the old keys or the new ones. All methods block.
 */
public final class KeyringFile {

    private final Path path;

    public KeyringFile(Path path) {
        this.path = path;
    }

    public boolean exists() {
        return Files.exists(path);
    }

    /**
     * Loads the keyring.
     *
     * @throws IOException if the file cannot be read
     * @throws KeyringException if the file is empty or malformed
     */
    public Keyring load() throws IOException, KeyringException {
        List<Bytes> keys = new ArrayList<>();
        try {
            if (!(JsonTree.parse(TextDecoder.read(path)) instanceof List<?> strings)) {
                throw new KeyringException("keyring is not a list of keys: " + path);
            }
            for (Object text : strings) {
                keys.add(key(text));
            }
        } catch (JsonSyntaxException malformed) {
            throw new KeyringException(malformed.messageWithPosition() + ": " + path);
        } catch (TextException undecodable) {
            throw new KeyringException(undecodable.text() + ": " + path);
        }
        if (keys.isEmpty()) {
            throw new KeyringException("no keys present in keyring: " + path);
        }
        try {
            return new Keyring(keys.getFirst(), keys.subList(1, keys.size()));
        } catch (KeyringException invalid) {
            throw new KeyringException(invalid.getMessage() + ": " + path);
        }
    }

    private Bytes key(Object text) throws KeyringException {
        if (!(text instanceof String key)) {
            throw new KeyringException("keyring is not a list of keys: " + path);
        }
        GoBase64.Decoded decoded = GoBase64.decode(key);
        if (!decoded.error().isEmpty()) {
            throw new KeyringException(decoded.error() + ": " + path);
        }
        return Bytes.wrap(decoded.bytes());
    }

    /**
     * Writes the initial key in the compact format that Consul uses on first start, creating the directory if needed.
     */
    public void create(Bytes key) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null) {
            DurableFile.createDirectories(directory);
        }
        DurableFile.replace(path, "[\"" + base64(key) + "\"]");
    }

    public void write(Keyring keyring) throws IOException {
        DurableFile.replace(
                path,
                keyring.keys().stream()
                        .map(key -> "\n  \"" + base64(key) + "\"")
                        .collect(Collectors.joining(",", "[", "\n]")));
    }

    static String base64(Bytes key) {
        return Base64.getEncoder().encodeToString(key.array());
    }
}
