package dev.praetor.model.config.rule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Recognizes the parts of a stored config entry that an update keeps, in any order. Not thread-safe. */
public final class StoredParts<T> {
    private final Map<Object, Integer> unclaimed = new HashMap<>();
    private final Function<T, Object> identity;

    public StoredParts(List<T> stored, Function<T, Object> identity) {
        this.identity = identity;
        stored.forEach(part -> unclaimed.merge(identity.apply(part), 1, Integer::sum));
    }

    /** Returns whether a part is stored. Each stored part matches only once, so a copy counts as new. */
    public boolean claim(T part) {
        return unclaimed.merge(identity.apply(part), -1, Integer::sum) >= 0;
    }
}
