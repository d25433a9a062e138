package dev.praetor.state.search;

import java.nio.charset.StandardCharsets;

/**
 * A searchable part of a row.
 *
 * @param from the offset at which the text starts
 * @param allowsTypos false for values, where approximate matches would be slow and mostly accidental
 */
record SearchField(byte[] bytes, int from, boolean allowsTypos) {

    static SearchField name(String name) {
        return new SearchField(name.getBytes(StandardCharsets.UTF_8), 0, true);
    }

    /** The KV key within a row key. */
    static SearchField key(byte[] rowKey) {
        return new SearchField(rowKey, VisibleKeys.nameStart(), true);
    }

    static SearchField value(byte[] value) {
        return new SearchField(value, 0, false);
    }
}
