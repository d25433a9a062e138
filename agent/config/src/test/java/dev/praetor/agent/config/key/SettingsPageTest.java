package dev.praetor.agent.config.key;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoDuration;
import dev.praetor.build.GeneratedFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the settings reference from the declarations. */
class SettingsPageTest {

    @Test
    void pageIsCurrent() throws IOException {
        StringBuilder page = new StringBuilder();
        for (KeyGroup group : AllKeys.SUPPORTED) {
            page.append("## " + group.title() + "\n\n");
            page.append("| setting | type | default | reload | scope | description |\n|---|---|---|---|---|---|\n");
            group.keys().stream().map(SettingsPageTest::row).distinct().forEach(page::append);
            page.append('\n');
        }
        page.append("## Ignored and rejected settings\n\n| handling | settings |\n|---|---|\n");
        for (KeyGroup group : AllKeys.UNSUPPORTED) {
            page.append(cells(group.title(), outermostNames(group.keys())));
        }
        page.append("\n## Deprecated names\n\n| deprecated | current |\n|---|---|\n");
        for (Key<?> key : AllKeys.renamed()) {
            if (key.replacement() != null) {
                page.append(cells(code(key), code(key.replacement())));
            }
        }
        GeneratedFile.check("docs/reference/settings.md", page.toString());
    }

    @Test
    void everySupportedSettingIsDescribed() {
        assertThat(AllKeys.SUPPORTED.stream().flatMap(group -> group.keys().stream()))
                .allMatch(key -> key.description().endsWith("."));
    }

    @Test
    void nothingIsDeclaredTwice() {
        assertThat(Stream.concat(AllKeys.current().stream(), AllKeys.renamed().stream())
                        .map(Key::name))
                .doesNotHaveDuplicates();
        assertThat(AllKeys.current().stream().flatMap(key -> key.debugFields().stream()))
                .doesNotHaveDuplicates();
    }

    private static String row(Key<?> key) {
        return cells(
                code(key.scope() == Scope.LOCAL ? key.name().replaceFirst("^tls\\.\\w+", "tls.*") : key.name()),
                type(key.kind()),
                defaults(key),
                key.reloadable() ? "yes" : "",
                key.scope().name().toLowerCase(Locale.ROOT),
                key.description()
                        + seedAdvice(key)
                        + (key.alias() == null ? "" : " Alias: " + code(key.alias()) + "."));
    }

    private static String seedAdvice(Key<?> key) {
        return key.scope() == Scope.SEED
                ? " In a running cluster, " + key.seedAdvice().replaceFirst("praetor .*", "`$0`") + "."
                : "";
    }

    private static String outermostNames(List<Key<?>> keys) {
        return keys.stream()
                .map(Key::name)
                .filter(name ->
                        keys.stream().noneMatch(block -> name.replace("[]", "").startsWith(block + ".")))
                .map(name -> code(name.replaceFirst("circonus_.*", "circonus_*")))
                .distinct()
                .collect(joining(", "));
    }

    private static String type(Kind kind) {
        return switch (kind) {
            case BOOL -> "bool";
            case STRING -> "string";
            case INT, UINT -> "integer";
            case FLOAT -> "number";
            case DURATION -> "duration";
            case STRINGS, INTS -> "list";
            case MAP, LISTS -> "map";
            case ANY, OBJECT -> "block";
            case ANYTHINGS, ENTRIES, OBJECTS, OBJECT_MAP -> "blocks";
        };
    }

    private static String defaults(Key<?> key) {
        String client = format(key.defaultValue());
        String server = format(key.defaultValue(false, true));
        String dev = format(key.defaultValue(true, true));
        return client
                + (server.equals(client) ? "" : "; " + server + " on servers")
                + (dev.equals(server) ? "" : "; " + dev + " with `-dev`");
    }

    private static String format(Object value) {
        return switch (value) {
            case Duration duration ->
                code(GoDuration.format(duration).replace("m0s", "m").replace("h0m", "h"));
            case Double number ->
                number.isInfinite() ? "unlimited" : code(number.toString().replaceFirst("\\.0$", ""));
            case List<?> list -> list.stream().map(SettingsPageTest::code).collect(joining(", "));
            case Map<?, ?> map when map.isEmpty() -> "";
            default -> value.equals("") ? "" : code(value);
        };
    }

    private static String cells(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String code(Object value) {
        return "`" + value + "`";
    }
}
