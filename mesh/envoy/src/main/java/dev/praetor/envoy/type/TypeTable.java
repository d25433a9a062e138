package dev.praetor.envoy.type;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Envoy's message and enum types, from the resource {@code types.txt}. A type is parsed on first use, which costs a
 * small fraction of the time and memory of Envoy's generated classes. Thread-safe.
 */
public final class TypeTable {

    private static final Map<String, String> DEFINITIONS = load();
    private static final Map<String, MessageType> MESSAGES = new ConcurrentHashMap<>();
    private static final Map<String, EnumType> ENUMS = new ConcurrentHashMap<>();

    private TypeTable() {}

    /**
     * Returns the message type with a full name such as {@code envoy.config.cluster.v3.Cluster}.
     *
     * @throws EncodingException if Envoy has no such type
     */
    public static MessageType message(String name) {
        return MESSAGES.computeIfAbsent(name, key -> new MessageType(key, definition("message", key)));
    }

    static EnumType enumType(String name) {
        return ENUMS.computeIfAbsent(name, key -> new EnumType(key, definition("enum", key)));
    }

    private static List<List<String>> definition(String kind, String name) {
        String text = DEFINITIONS.get(kind + " " + name);
        if (text == null) {
            throw new EncodingException("unknown " + kind + " type " + Scalars.describe(name));
        }
        return text.lines().map(line -> List.of(line.strip().split(" ", -1))).toList();
    }

    /** Splits the table into blocks, which blank lines separate, by their first line. */
    private static Map<String, String> load() {
        try (InputStream in = Objects.requireNonNull(TypeTable.class.getResourceAsStream("types.txt"))) {
            Map<String, String> definitions = new HashMap<>();
            for (String block : new String(in.readAllBytes(), StandardCharsets.US_ASCII).split("\n\n", -1)) {
                String[] parts = block.split("\n", 2);
                definitions.put(parts[0], parts.length > 1 ? parts[1] : "");
            }
            return definitions;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
