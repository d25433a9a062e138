package dev.praetor.migration.preflight;

import java.util.List;
import java.util.stream.Collectors;

/** Lists names in a finding. */
public final class Names {
    private static final int SHOWN = 7;

    private Names() {}

    public static String join(List<String> names) {
        String first = names.stream().sorted().limit(SHOWN).collect(Collectors.joining(", "));
        return names.size() > SHOWN ? first + " and " + (names.size() - SHOWN) + " more" : first;
    }
}
