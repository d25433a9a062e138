package dev.praetor.client.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the stored element that each element of a changed list came from, so that unknown fields move with it.
 *
 * <p>A wrong match gives one user another's secrets, and a missed one loses them. Elements with different IDs are never
 * matched. Without IDs, a change to a field that may identify the element could be an edit or a replacement, so that match
 * is only a {@linkplain #isGuess guess}. Not thread-safe.
 */
final class ElementMatcher {

    static final int NONE = -1;

    /** The names of fields that usually identify an element, such as {@code userId} or {@code host_name}. */
    private static final Pattern IDENTIFYING =
            Pattern.compile(".*(Id|ID|[_-]id)|(?i:id|.*(uuid|guid|key|name|host|email|user|login|url|address))");

    private final List<?> stored;
    private final List<?> changed;
    private final int[] origins;
    private final BitSet taken = new BitSet();
    private final BitSet guesses = new BitSet();

    private ElementMatcher(List<?> stored, List<?> changed) {
        this.stored = stored;
        this.changed = changed;
        origins = new int[changed.size()];
        Arrays.fill(origins, NONE);
    }

    static ElementMatcher of(List<?> stored, List<?> changed) {
        ElementMatcher matcher = new ElementMatcher(stored, changed);
        matcher.matchEqual();
        matcher.matchByUniqueFields();
        matcher.matchByPosition();
        return matcher;
    }

    /** Returns the index of a changed element's stored tree, or {@link #NONE}. */
    int origin(int element) {
        return origins[element];
    }

    /** Whether an element may as well be a new one that replaces its origin. */
    boolean isGuess(int element) {
        return guesses.get(element);
    }

    private void matchEqual() {
        for (int i = 0; stored.size() == changed.size() && i < stored.size(); i++) {
            if (Objects.equals(stored.get(i), changed.get(i))) {
                pair(i, i, "");
            }
        }
        Map<Object, Deque<Integer>> positions = new HashMap<>();
        for (int origin : freeOrigins()) {
            positions
                    .computeIfAbsent(stored.get(origin), first -> new ArrayDeque<>())
                    .add(origin);
        }
        for (int element : freeElements()) {
            Deque<Integer> equal = positions.get(changed.get(element));
            if (equal != null && !equal.isEmpty()) {
                pair(element, equal.remove(), "");
            }
        }
    }

    /**
     * A field value that only one stored element has identifies it. Elements may swap other values, such as weights,
     * so an ID or name decides first, then the other strings in their order, then the rest.
     */
    private void matchByUniqueFields() {
        Map<Object, Integer> owners = new HashMap<>();
        for (int origin : freeOrigins()) {
            for (Object field : Fields.of(stored.get(origin)).tree().entrySet()) {
                owners.put(field, owners.containsKey(field) ? NONE : origin);
            }
        }
        Map<Long, List<Runnable>> pairings = new TreeMap<>();
        for (int element : freeElements()) {
            long position = 0;
            for (Map.Entry<?, ?> field : Fields.of(changed.get(element)).tree().entrySet()) {
                int origin = owners.getOrDefault(field, NONE);
                if (origin != NONE) {
                    pairings.computeIfAbsent((rank(field) << 32) + position, first -> new ArrayList<>())
                            .add(() -> pair(element, origin, String.valueOf(field.getKey())));
                }
                position++;
            }
        }
        pairings.values().forEach(equallyRanked -> equallyRanked.forEach(Runnable::run));
    }

    private static long rank(Map.Entry<?, ?> field) {
        String name = String.valueOf(field.getKey());
        if (name.equalsIgnoreCase("id")) {
            return 0;
        }
        if (name.equalsIgnoreCase("name")) {
            return 1;
        }
        return field.getValue() instanceof String ? 2 : 3;
    }

    /** An element in the place of a stored one, after the same predecessor, is an edit of it. */
    private void matchByPosition() {
        int next = 0;
        for (int element = 0; element < origins.length; element++) {
            if (next < stored.size()) {
                pair(element, next, "");
            }
            next = origins[element] == NONE ? next : origins[element] + 1;
        }
    }

    /** @param shared the field whose value only this origin has, or an empty string */
    private void pair(int element, int origin, String shared) {
        if (origins[element] != NONE || taken.get(origin)) {
            return;
        }
        Map<?, ?> before = Fields.of(stored.get(origin)).tree();
        boolean identified = shared.equalsIgnoreCase("id") || shared.equalsIgnoreCase("name");
        // The first string is the likeliest identifier, but any may be if only the position matches.
        boolean stringsMatter = !IDENTIFYING.matcher(shared).matches();
        boolean isGuess = false;
        for (Map.Entry<?, ?> field : Fields.of(changed.get(element)).tree().entrySet()) {
            String name = String.valueOf(field.getKey());
            Object old = before.get(field.getKey());
            if (old != null && !old.equals(field.getValue())) {
                if (name.equalsIgnoreCase("id")) {
                    return;
                }
                isGuess |= IDENTIFYING.matcher(name).matches() || (stringsMatter && old instanceof String);
            }
            stringsMatter &= shared.isEmpty() || !(old instanceof String);
        }
        origins[element] = origin;
        taken.set(origin);
        guesses.set(element, isGuess && !identified);
    }

    private int[] freeOrigins() {
        return IntStream.range(0, stored.size())
                .filter(origin -> !taken.get(origin))
                .toArray();
    }

    private int[] freeElements() {
        return IntStream.range(0, origins.length)
                .filter(element -> origins[element] == NONE)
                .toArray();
    }
}
