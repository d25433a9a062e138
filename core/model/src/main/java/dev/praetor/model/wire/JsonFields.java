package dev.praetor.model.wire;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON keys of one Go struct, with the names that decoding errors use. Thread-safe. */
public final class JsonFields {

    /** The index of a field that the record does not have. */
    static final int DROPPED = -1;

    private final String goName;
    private final String goType;
    private final boolean lenient;
    private final boolean ownDecoder;
    private final List<String> paths;
    private final List<List<String>> aliases;
    private final List<String> dropped;

    /**
     * Built on first use, because an agent loads hundreds of codecs at startup and decodes JSON with few of them.
     * Threads may race to build equal copies.
     */
    private volatile @Nullable Keys keys;

    private record Keys(KeyTable<Field> exact, Map<String, Field> folded) {

        void put(String key, Field field) {
            exact.put(key, field);
            folded.putIfAbsent(fold(key), field);
        }
    }

    /** A field's index in the struct and its path in error messages. */
    record Field(int index, String path) {}

    /**
     * @param goName the struct's name in errors about its fields
     * @param goType the struct's type in errors about the whole value
     * @param lenient whether unknown keys inside are always ignored
     * @param ownDecoder whether the Go type has a custom decoder
     * @param paths the keys in struct order, each prefixed with the names of its embedded structs
     * @param aliases alternative keys by field index; empty if no field has any
     * @param dropped keys that are accepted but ignored
     */
    public JsonFields(
            String goName,
            String goType,
            boolean lenient,
            boolean ownDecoder,
            List<String> paths,
            List<List<String>> aliases,
            List<String> dropped) {
        this.goName = ownDecoder ? "" : goName;
        this.goType = goType;
        this.lenient = lenient;
        this.ownDecoder = ownDecoder;
        this.paths = List.copyOf(paths);
        this.aliases = List.copyOf(aliases);
        this.dropped = List.copyOf(dropped);
    }

    private Keys keys() {
        Keys known = keys;
        if (known == null) {
            known = index();
            keys = known;
        }
        return known;
    }

    private Keys index() {
        Keys all = new Keys(new KeyTable<>(), new HashMap<>());
        for (int index = 0; index < paths.size(); index++) {
            String path = paths.get(index);
            all.put(name(index), new Field(index, ownDecoder ? "Alias." + path : path));
        }
        for (int index = 0; index < aliases.size(); index++) {
            for (String alias : aliases.get(index)) {
                all.put(alias, new Field(index, alias));
            }
        }
        for (String key : dropped) {
            all.put(key, new Field(DROPPED, key));
        }
        return all;
    }

    int count() {
        return paths.size();
    }

    String goName() {
        return goName;
    }

    String goType() {
        return goType;
    }

    boolean lenient() {
        return lenient;
    }

    boolean ownDecoder() {
        return ownDecoder;
    }

    /** Returns the field whose key exactly matches a range of the input, or null. */
    @Nullable
    Field findExact(byte[] input, int from, int to) {
        return keys().exact().get(input, from, to);
    }

    /** Returns the field for a key, ignoring case, or null. */
    @Nullable
    Field findIgnoreCase(String key) {
        return keys().folded().get(fold(key));
    }

    /** Returns the canonical key of a field. */
    String name(int index) {
        String path = paths.get(index);
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /**
     * Go's folding: ASCII letters in any case, and the two other letters that fold to one of them (long s, Kelvin
     * sign).
     */
    private static String fold(String key) {
        char[] chars = key.toCharArray();
        for (int at = 0; at < chars.length; at++) {
            char character = chars[at];
            if (character >= 'A' && character <= 'Z') {
                chars[at] = (char) (character + 32);
            } else if (character == '\u017f') {
                chars[at] = 's';
            } else if (character == '\u212a') {
                chars[at] = 'k';
            }
        }
        return new String(chars);
    }
}
