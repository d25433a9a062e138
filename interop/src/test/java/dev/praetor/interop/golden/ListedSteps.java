package dev.praetor.interop.golden;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the files beside the transcripts say of single steps, each in lines {@code scenario[step] = text}. {@code golden-later.txt} lists those that need a
 * feature which does not exist yet, {@code golden-differs.txt} those that differ on purpose: such a step fails the test when it passes, until its line is
 * removed. {@code golden-waits.txt} lists reads that have to wait for a text. Immutable.
 */
final class ListedSteps {

    private final Map<String, String> reasons = new HashMap<>();
    private final Map<String, String> awaited = lines("golden-waits.txt");

    private ListedSteps() {
        for (String file : List.of("golden-later.txt", "golden-differs.txt")) {
            lines(file).forEach((step, reason) -> reasons.put(step, file + ": " + reason));
        }
    }

    static ListedSteps read() {
        return new ListedSteps();
    }

    private static Map<String, String> lines(String file) {
        Map<String, String> texts = new HashMap<>();
        try (InputStream in = Objects.requireNonNull(ListedSteps.class.getResourceAsStream("/" + file), file)) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split("=", 2))
                    .forEach(parts -> texts.put(parts[0].strip(), parts[1].strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return texts;
    }

    /** The text that the answer to a step has to hold before it is compared; {@code null} for most steps. */
    @Nullable
    String awaited(String step) {
        return awaited.get(step);
    }

    /** Whether a step is not answered as Consul did. */
    boolean contains(String step) {
        return reasons.containsKey(step);
    }

    /** The file that lists a step, and why. */
    String reason(String step) {
        return Objects.requireNonNull(reasons.get(step));
    }
}
