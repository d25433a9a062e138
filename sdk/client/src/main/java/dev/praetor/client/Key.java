package dev.praetor.client;

import dev.praetor.client.json.DocumentEditor;
import dev.praetor.client.json.JsonAdapter;
import dev.praetor.client.json.JsonAdapters;
import dev.praetor.client.json.JsonException;
import dev.praetor.client.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A key name together with the type of its value. Create a key once and keep it in a constant.
 *
 * {@snippet lang = java :
 * record Pool(int size, Duration timeout) {}
 * Key<Pool> pool = Key.json("app/pool", Pool.class);
 * client.keys().put(pool, new Pool(8, Duration.ofSeconds(5)));
 * int size = client.keys().get(pool).map(Pool::size).orElse(4);
 * }
 *
 * <p>Immutable.
 *
 * @param <T> the value type
 */
public final class Key<T> {

    private final String name;
    private final Function<T, byte[]> write;
    private final Function<byte[], T> read;

    private final @Nullable JsonAdapter<T> document;

    private Key(String name, Function<T, byte[]> write, Function<byte[], T> read, @Nullable JsonAdapter<T> document) {
        this.document = document;
        this.name = name;
        this.write = write;
        this.read = read;
    }

    /**
     * Returns a key whose value is a UTF-8 string.
     *
     * @param name the key name, such as {@code app/color}
     * @return the key
     */
    public static Key<String> text(String name) {
        return of(
                name,
                text -> text.getBytes(StandardCharsets.UTF_8),
                bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /**
     * Returns a key whose value is encoded as JSON. Supported types are enums, numbers, strings, durations,
     * {@code Map}, {@code List}, and records composed of these and of sets and optionals.
     *
     * <p>A component that is missing from the JSON is null, zero or empty; the record's constructor can substitute a
     * default or throw. Unknown JSON fields are ignored. Field names match regardless of case, underscores and
     * hyphens, and objects may also be stored as YAML.
     *
     * @param <T> the value type
     * @param name the key name, such as {@code app/pool}
     * @param type a record class or a supported scalar type
     * @return the key
     * @throws IllegalArgumentException if the type or one of its components is not supported
     */
    public static <T> Key<T> json(String name, Class<T> type) {
        JsonAdapter<T> adapter = JsonAdapters.of(type);
        return new Key<>(
                name,
                value -> JsonText.write(adapter.write(value)).getBytes(StandardCharsets.UTF_8),
                bytes -> JsonAdapters.read(adapter, new String(bytes, StandardCharsets.UTF_8)),
                JsonAdapters.isDocument(adapter) ? adapter : null);
    }

    /**
     * Returns a key with a custom encoding.
     *
     * @param <T> the value type
     * @param name the key name
     * @param write encodes a value
     * @param read decodes a value; its exceptions are converted to {@link UnreadableException}
     * @return the key
     */
    public static <T> Key<T> of(String name, Function<T, byte[]> write, Function<byte[], T> read) {
        return new Key<>(name, write, read, null);
    }

    /**
     * Returns the name of this key.
     *
     * @return the name
     */
    public String name() {
        return name;
    }

    /**
     * Encodes a value for storage.
     *
     * @param value the value to encode
     * @return the encoded bytes
     */
    public byte[] encode(T value) {
        return write.apply(value);
    }

    /**
     * Returns whether the value is a record, map or list that is stored as JSON or YAML.
     *
     * @return whether {@link #edit} depends on the stored bytes
     */
    public boolean isDocument() {
        return document != null;
    }

    /**
     * Encodes a value as a change to the stored one. A document keeps its unknown fields, the spelling of its names,
     * its comments, and the text of every unchanged value.
     *
     * @param stored the stored bytes
     * @param value the new value
     * @return the encoded bytes
     * @throws UnreadableException if the stored document is invalid, or if it is unclear which list element owns a field
     *     that the type does not declare
     */
    public byte[] edit(byte[] stored, T value) {
        if (document == null) {
            return encode(value);
        }
        try {
            return DocumentEditor.edit(new String(stored, StandardCharsets.UTF_8), document.update(value))
                    .getBytes(StandardCharsets.UTF_8);
        } catch (JsonException e) {
            throw new UnreadableException(name + ": " + e.getMessage());
        }
    }

    /**
     * Decodes a stored value.
     *
     * @param stored the stored bytes
     * @return the decoded value
     * @throws UnreadableException if the bytes cannot be decoded; the message gives the key and the reason
     */
    public T decode(byte[] stored) {
        try {
            return read.apply(stored);
        } catch (JsonException e) {
            throw new UnreadableException(name + ": " + e.getMessage());
        } catch (RuntimeException e) {
            throw new UnreadableException(name + ": " + e);
        }
    }

    /** Returns the key name. */
    @Override
    public String toString() {
        return name;
    }
}
