package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.build.GeneratedFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Generates the limits reference from the template {@code reference/limits.txt}, which has two kinds of placeholders:
 *
 * <ul>
 *   <li>{@code {{format Class.CONSTANT}}} reads a constant, optionally followed by {@code .field}.
 *   <li>{@code {{format Class: code}}} reads the number at {@code #} in a piece of the class's source. It serves limits
 *       that have no constant.
 * </ul>
 */
final class LimitsPageTest {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+) ((?:[a-z0-9]+\\.)*\\w+)(\\.|: )(.+?)}}");
    private static final String NUMBER = "(\\d[\\d_]*+)L?(?: << (\\d+))?";

    private final AgentSources sources;

    LimitsPageTest() throws IOException {
        sources = AgentSources.withCommands();
    }

    @Test
    void pageShowsTheValuesInTheCode() throws IOException {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/reference/limits.txt"))) {
            String template = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            String page = PLACEHOLDER
                    .matcher(template)
                    .replaceAll(this::fill)
                    .replace("{{heap shares}}", otherHeapShares(template));
            assertThat(page).doesNotContain("{{");
            GeneratedFile.check("docs/reference/limits.md", page);
        }
    }

    /** Lists the shares that have no row in the template, so that the page has every share. */
    private static String otherHeapShares(String template) {
        return Arrays.stream(HeapShare.values())
                .filter(share -> !template.contains("HeapShare." + share.name() + ".divisor"))
                .map(share -> "| %s | %s | %s |"
                        .formatted(share.contents(), share.kind().name().toLowerCase(Locale.ROOT), share.formula()))
                .collect(Collectors.joining("\n", "| contents | kind | share of the heap |\n|---|---|---|\n", ""));
    }

    private String fill(MatchResult placeholder) {
        AgentSources.Source source = sources.named(placeholder.group(2));
        String selector = placeholder.group(4);
        long value = placeholder.group(3).equals(".") ? constant(source, selector) : literal(source, selector);
        return switch (placeholder.group(1)) {
            case "count" -> String.format(Locale.ROOT, "%,d", value);
            case "plain" -> Long.toString(value);
            case "bytes" -> bytes(value);
            case "time" -> time(Duration.ofNanos(value));
            default -> throw new AssertionError("unknown format in " + placeholder.group());
        };
    }

    /** Returns a number, or a duration in nanoseconds. */
    private static long constant(AgentSources.Source source, String path) {
        try {
            Class<?> type = Class.forName(source.className());
            Object value = type;
            for (String name : path.split("\\.", -1)) {
                Field field = type.getDeclaredField(name);
                field.setAccessible(true);
                value = Objects.requireNonNull(field.get(value));
                type = value.getClass();
            }
            return value instanceof Duration duration ? duration.toNanos() : ((Number) value).longValue();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("reference/limits.txt names " + source.simpleName() + "." + path, e);
        }
    }

    private static long literal(AgentSources.Source source, String code) {
        String regex = Arrays.stream(code.split("#", -1)).map(Pattern::quote).collect(Collectors.joining(NUMBER));
        List<MatchResult> matches =
                Pattern.compile(regex).matcher(source.code()).results().toList();
        assertThat(matches).as("\"%s\" in %s", code, source.simpleName()).hasSize(1);
        MatchResult number = matches.getFirst();
        int shift = number.group(2) == null ? 0 : Integer.parseInt(number.group(2));
        return Long.parseLong(number.group(1).replace("_", "")) << shift;
    }

    private static String bytes(long value) {
        if (value % (1 << 20) == 0) {
            return (value >> 20) + " MiB";
        }
        return value % 1024 == 0 ? (value >> 10) + " KiB" : value + " bytes";
    }

    private static String time(Duration value) {
        if (value.toMillisPart() != 0) {
            return value.toMillis() + " ms";
        }
        if (value.toSecondsPart() != 0) {
            return value.toSeconds() + " s";
        }
        return value.toMinutesPart() != 0 ? value.toMinutes() + " min" : value.toHours() + " h";
    }
}
