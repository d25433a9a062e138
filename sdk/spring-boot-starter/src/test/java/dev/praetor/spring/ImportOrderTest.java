package dev.praetor.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.mock.env.MockEnvironment;

/** Lets Spring place the imports among configuration files, and checks the values that result. */
final class ImportOrderTest {

    private static final List<String> PROFILES = List.of("dev", "prod", "eu");

    record Server(String host, Integer port) {}

    record Settings(
            Integer maxSize,
            String label,
            List<String> hosts,
            List<Server> servers,
            Map<Integer, Integer> limits,
            Map<String, List<String>> routes) {}

    @TempDir
    private Path directory;

    /** Loads the files in {@code packaged}, and gives the imports their keys. */
    private static ConfigurableEnvironment load(Path packaged, String profiles, Map<String, String> keys) {
        MockEnvironment environment = new MockEnvironment()
                .withProperty("spring.config.location", packaged.toUri().toString())
                .withProperty("spring.profiles.active", profiles);
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        List<ImportedProperties> imports = new ArrayList<>();
        for (Import location : ImportAnchor.importsIn(environment.getPropertySources())) {
            SortedMap<String, String> listed = new TreeMap<>(keys);
            listed.keySet().removeIf(key -> !key.startsWith(location.prefix()));
            imports.add(ImportedProperties.of(location, location.select(listed), environment));
        }
        ImportedProperties.install(imports, environment.getPropertySources());
        return environment;
    }

    @Test
    void keysBindLikeFiles() throws IOException {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < Seed.rounds(40, 1_000); round++) {
            Path files = Files.createDirectories(directory.resolve(round + "/files"));
            Path packaged = Files.createDirectories(directory.resolve(round + "/packaged"));
            String extension = random.nextBoolean() ? ".yml" : ".properties";
            // A prefix has one place among the files, so only the import of a document overrides a packaged profile.
            boolean document = random.nextBoolean();
            Map<String, String> keys = new TreeMap<>();
            for (String suffix : List.of("", "-default", "-dev", "-prod", "-eu")) {
                String name = "application" + suffix + extension;
                if (suffix.isEmpty() || random.nextInt(4) > 0) {
                    String text = text(random, extension);
                    keys.put("app/" + name, text);
                    Files.writeString(files.resolve(name), text);
                }
                if (document && !suffix.isEmpty() && random.nextBoolean()) {
                    Files.writeString(packaged.resolve(name), text(random, extension));
                }
            }
            List<String> active = new ArrayList<>(PROFILES);
            Collections.shuffle(active, random);
            String profiles = String.join(",", active.subList(0, random.nextInt(4)));
            String own = properties(random, ".properties");
            String name = document ? "application" + extension : "";

            Settings fromFiles = bind(packaged, own, files.toUri() + name, profiles, Map.of());
            Settings fromKeys = bind(packaged, own, "praetor:app/" + name, profiles, keys);

            assertThat(fromKeys)
                    .as("round %d, profiles %s, %s", round, profiles, keys)
                    .isEqualTo(fromFiles);
        }
    }

    private static Settings bind(Path packaged, String own, String location, String profiles, Map<String, String> keys)
            throws IOException {
        Files.writeString(packaged.resolve("application.properties"), "spring.config.import=" + location + "\n" + own);
        return Binder.get(load(packaged, profiles, keys)).bindOrCreate("shop", Settings.class);
    }

    private static String text(Random random, String extension) {
        StringBuilder text = new StringBuilder(properties(random, extension));
        for (int i = random.nextInt(3); i > 0; i--) {
            text.append(extension.equals(".yml") ? "---\n" : "#---\n");
            if (random.nextInt(4) > 0) {
                String condition = pick(random, List.of("dev", "prod", "eu", "prod & eu", "dev | eu", "eu & !dev"));
                text.append("spring.config.activate.on-profile: ")
                        .append(condition)
                        .append('\n');
            }
            text.append(properties(random, extension));
        }
        return text.toString();
    }

    /** Returns lines that are valid in both formats, except that only YAML can nest numeric map keys. */
    private static String properties(Random random, String extension) {
        List<String> lines = new ArrayList<>(List.of("other: " + random.nextInt()));
        int id = 1000 + random.nextInt(3);
        List<String> choices = List.of(
                "shop." + pick(random, List.of("max-size", "maxSize", "max_size")) + ": " + random.nextInt(100),
                "shop.label: size-${shop.max-size:none}-" + random.nextInt(100),
                random.nextBoolean() ? "shop.hosts: a,b" + random.nextInt(100) : list(random, "shop.hosts[%d]"),
                list(random, "shop.servers[%d]." + pick(random, List.of("host", "port"))),
                (extension.equals(".yml") ? "shop.limits:\n  " + id : "shop.limits." + id) + ": " + random.nextInt(100),
                list(random, "shop.routes." + pick(random, List.of("a", "b")) + "[%d]"));
        choices.stream().filter(any -> random.nextBoolean()).forEach(lines::add);
        return String.join("\n", lines) + "\n";
    }

    private static String list(Random random, String name) {
        List<String> lines = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            lines.add(0, name.formatted(i) + ": " + random.nextInt(100));
        }
        return String.join("\n", lines);
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        key-value  | ,  | /%s
        yaml       | ,  | /data
        PROPERTIES | ,  | /data
        files      | -  | .yml
        files      | ,  | .properties
        """)
    void readsSpringCloudConsulsLayouts(String format, String separator, String suffix) throws IOException {
        Files.writeString(directory.resolve("application.properties"), """
            spring.application.name=shop
            spring.config.import=praetor-consul:
            spring.cloud.consul.config.format=%s
            a=file
            f=file
            """.formatted(format));
        Files.writeString(directory.resolve("application-prod.properties"), "c=file\nd=file\ne=file");
        Map<String, String> keys = new TreeMap<>();
        Map.of("application", "abcde", "shop", "bcde", "application~prod", "cd", "shop~prod", "d", "shop~dev", "abcdef")
                .forEach((context, names) -> {
                    for (String name :
                            names.chars().mapToObj(Character::toString).toList()) {
                        String key = "config/" + context.replace("~", separator) + suffix.replace("%s", name);
                        keys.merge(key, suffix.contains("%s") ? context : name + ": " + context + "\n", String::concat);
                    }
                });

        assertThat(load(directory, "prod", keys).resolvePlaceholders("${a} ${b} ${c} ${d} ${e} ${f}"))
                .isEqualTo("application shop application~prod shop~prod file file");
    }

    @Test
    void followsSpringCloudConsulsSettings() throws IOException {
        Files.writeString(directory.resolve("application.yml"), """
            spring.config.import: "optional:praetor-consul:"
            spring.cloud.consul.config:
              {prefixes: [team, /other/], default-context: all, name: shop, profile-separator: "::", format: yaml, data-key: y}
            """);

        assertThat(ImportAnchor.importsIn(load(directory, "eu", Map.of()).getPropertySources()))
                .map(Import::name)
                .containsExactly(
                        "other/shop::eu/y",
                        "other/all::eu/y",
                        "team/shop::eu/y",
                        "team/all::eu/y",
                        "other/shop/y",
                        "other/all/y",
                        "team/shop/y",
                        "team/all/y");
    }

    @Test
    void warnsWhenAPackagedProfileOverridesAProfileUnderAPrefix() throws IOException {
        Files.writeString(directory.resolve("application.properties"), "spring.config.import=praetor:app/");
        Files.writeString(directory.resolve("application-prod.properties"), "maxSize=1\nzone=a");
        SortedMap<String, String> keys =
                KeyConverterTest.keys("application-prod.yml", "{max-size: 2, b: 2}", "zone", "b");
        ConfigurableEnvironment environment = load(directory, "prod", keys);
        ImportedProperties imported = ImportedProperties.of(new Import("app/", true), keys, environment);

        assertThat(Overrides.ofProfileDocuments(imported, environment))
                .singleElement()
                .asString()
                .contains("application-prod.properties", "overrides [max-size] ");
    }
}
