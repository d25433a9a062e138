package dev.praetor.agent.config.key;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoDuration;
import dev.praetor.build.GeneratedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the settings reference from the declarations. */
class SettingsPageTest {

    private static final String PAGE = "docs/reference/settings.md";

    @Test
    void pageIsCurrent() throws IOException {
        StringBuilder page = new StringBuilder();
        for (KeyGroup group : AllKeys.SUPPORTED) {
            page.append("## " + group.title() + "\n\n");
            page.append("| setting | type | default | reload | scope | description |\n|---|---|---|---|---|---|\n");
            group.keys().stream().map(SettingsPageTest::row).distinct().forEach(page::append);
            page.append('\n');
        }
        page.append(clusterSettings());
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
        GeneratedFile.check(PAGE, page.toString());
    }

    private static String clusterSettings() {
        return """
                ## Settings that the cluster owns

                These settings have the scope `cluster`.
                [Change one on any server](../operate/maintenance/cluster-settings.md), and the others inherit it.

                """
                + AllKeys.SUPPORTED.stream()
                        .flatMap(group -> group.keys().stream())
                        .filter(key -> key.scope() == Scope.CLUSTER)
                        .map(Key::name)
                        .filter(name -> !name.contains("[]"))
                        .sorted()
                        .map(name -> "- " + code(name) + "\n")
                        .collect(joining())
                + "\n";
    }

    @Test
    void pageListsExactlyTheSettingsThatConsulLacks() throws IOException {
        List<String> inConsul;
        try (InputStream names = requireNonNull(getClass().getResourceAsStream("consul-settings.txt"))) {
            inConsul = new String(names.readAllBytes(), UTF_8).lines().toList();
        }
        List<String> listed = listedAsLacking();
        List<String> supported = AllKeys.SUPPORTED.stream()
                .flatMap(group -> group.keys().stream())
                .map(key -> key.name().replaceFirst("^tls\\.\\w+", "tls.*"))
                .toList();

        assertThat(supported)
                .as("settings that must be either in consul-settings.txt or under \"Settings that Consul lacks\"")
                .allMatch(name -> inConsul.contains(name) != listed.stream().anyMatch(entry -> covers(entry, name)));
        assertThat(listed).allMatch(entry -> supported.stream().anyMatch(name -> covers(entry, name)));
    }

    private static List<String> listedAsLacking() throws IOException {
        return Files.readString(GeneratedFile.root().resolve(PAGE))
                .lines()
                .dropWhile(line -> !line.equals("## Settings that Consul lacks"))
                .dropWhile(line -> !line.startsWith("| `"))
                .takeWhile(line -> line.startsWith("| `"))
                .flatMap(row -> Stream.of(row.substring(2, row.indexOf(" |")).split(", ", -1)))
                .map(name -> name.replace("`", ""))
                .toList();
    }

    private static boolean covers(String blockOrSetting, String name) {
        return name.equals(blockOrSetting) || name.startsWith(blockOrSetting + ".");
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
