package dev.praetor.interop.golden;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The steps that need special handling. {@code golden-differs.txt} lists deliberate differences,
 * {@code golden-waits.txt} lists reads that must wait for background work, and {@code golden-races.txt} lists values that
 * depend on a race. Each file describes its line format. Immutable.
 */
final class ListedSteps {

    /**
     * A step where Praetor's response is known to differ from Consul's.
     *
     * @param patch the response that Praetor must give, as a {@link Patch} of Consul's
     */
    record Divergence(String file, String patch, String reason) {}

    private static final Pattern DIVERGENCE = Pattern.compile("(\\S+\\[\\d+]) (\\{.+}) = (.+)");
    private static final Pattern WAIT = Pattern.compile("(\\S+\\[\\d+]) = (.+)");

    private final Map<String, Divergence> divergences = new HashMap<>();
    private final Map<String, String> awaited = new HashMap<>();
    private final Map<String, String> races = new HashMap<>();

    private ListedSteps(List<String> divergenceFiles) {
        for (String file : divergenceFiles) {
            for (MatchResult line : lines(file, DIVERGENCE)) {
                divergences.put(line.group(1), new Divergence(file, line.group(2), line.group(3)));
            }
        }
        lines("golden-waits.txt", WAIT).forEach(line -> awaited.put(line.group(1), line.group(2)));
        lines("golden-races.txt", WAIT).forEach(line -> races.put(line.group(1), line.group(2)));
    }

    static ListedSteps forPraetor() {
        return new ListedSteps(List.of("golden-differs.txt"));
    }

    /** Returns only the waits and races: another binary must match every recorded response. */
    static ListedSteps forOtherBinary() {
        return new ListedSteps(List.of());
    }

    private static List<MatchResult> lines(String file, Pattern format) {
        try (InputStream in = Objects.requireNonNull(ListedSteps.class.getResourceAsStream("/" + file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> parse(file, line, format))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static MatchResult parse(String file, String line, Pattern format) {
        Matcher matcher = format.matcher(line.strip());
        if (!matcher.matches()) {
            throw new IllegalStateException(file + ": line \"" + line + "\" does not match " + format);
        }
        return matcher.toMatchResult();
    }

    /** Returns the string that a step's response must contain before it is compared, or null if there is none. */
    @Nullable
    String awaited(String step) {
        return awaited.get(step);
    }

    /** Returns a step's JSON response, with the value that depends on a race masked in a copy. */
    @Nullable
    Object withoutRace(String step, @Nullable Object json) {
        String path = races.get(step);
        if (path == null) {
            return json;
        }
        try {
            Object copy = Json.parse(Json.write(json));
            Paths.mask(copy, List.of(path.split("\\.", -1)));
            return copy;
        } catch (Json.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the known divergence of a step, or null if the step must match the recording. */
    @Nullable
    Divergence divergence(String step) {
        return divergences.get(step);
    }
}
