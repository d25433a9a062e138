package dev.praetor.model.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;

/**
 * Selects objects by name.
 *
 * @param prefix whether the name is a prefix
 */
@GoStruct("NameFilter")
public record NameFilter(Bytes name, boolean prefix) {

    public static final NameFilter ALL = new NameFilter(Bytes.EMPTY, true);

    public boolean matches(Bytes candidate) {
        return prefix ? candidate.startsWith(name) : candidate.equals(name);
    }

    public boolean matchesAll() {
        return prefix && name.isEmpty();
    }
}
