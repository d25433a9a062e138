package dev.praetor.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.mock.env.MockEnvironment;

final class KeyConverterTest {

    enum Mode {
        READ_ONLY
    }

    record Database(Mode mode, Duration keep, Duration timeout, boolean audit, LocalDate since, List<String> hosts) {}

    record Layered(List<String> hosts, int maxSize, String zone, int kept, Map<String, Integer> m) {}

    private final MockEnvironment environment = new MockEnvironment();

    static SortedMap<String, String> keys(String... keysAndValues) {
        SortedMap<String, String> keys = new TreeMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            keys.put("app/" + keysAndValues[i], keysAndValues[i + 1]);
        }
        return keys;
    }

    private List<PropertySource<?>> sources(String... keysAndValues) {
        return new KeyConverter(new Import("app/", false), environment).convert(keys(keysAndValues));
    }

    private Binder binder(String... keysAndValues) {
        return new Binder(ConfigurationPropertySources.from(sources(keysAndValues)));
    }

    private Map<String, Object> convert(String... keysAndValues) {
        Map<String, Object> properties = new HashMap<>();
        for (PropertySource<?> source : sources(keysAndValues)) {
            for (String name : ((MapPropertySource) source).getPropertyNames()) {
                properties.putIfAbsent(name, source.getProperty(name));
            }
        }
        return properties;
    }

    @Test
    void bindsKeysAndDocumentsBySpringsRules() {
        Binder binder = binder(
                "db/", "",
                "db/mode", "read-only\n",
                "db.keep", "7d",
                "db/hosts/0", "a",
                "db/hosts/1", "b",
                "db/pool.json", "{\n\t\"timeout\": 500\n}",
                "application.yml", "db: {audit: on}",
                "legacy.properties", "db.since=2026-01-31");

        assertThat(binder.bind("db", Database.class).get())
                .isEqualTo(new Database(
                        Mode.READ_ONLY,
                        Duration.ofDays(7),
                        Duration.ofMillis(500),
                        true,
                        LocalDate.of(2026, 1, 31),
                        List.of("a", "b")));
    }

    @Test
    void readsEscapedSlashesInJson() {
        assertThat(convert("a.json", "{\"url\":\"a\\/b\",\"path\":\"a\\\\/b\"}"))
                .isEqualTo(Map.of("url", "a/b", "path", "a\\/b"));
    }

    @Test
    void laterLayerReplacesAListAndAnySpelling() {
        environment.setActiveProfiles("prod", "eu");

        assertThat(binder(
                                "application.yml", "{hosts: [a, b, c], maxSize: 1, zone: none, kept: 1, m: {'[A]': 1}}",
                                "application-prod.yml", "{hosts: [p], zone: prod, m: {'[a]': 2}}",
                                "application-eu.properties", "zone=eu",
                                "application-dev.yml", "{ not even valid",
                                "max-size", "2")
                        .bindOrCreate("", Layered.class))
                .isEqualTo(new Layered(List.of("p"), 2, "eu", 1, Map.of("A", 1, "a", 2)));
    }

    @Test
    void nameThatEndsLikeADocumentCanBeAProperty() {
        assertThat(convert(
                        "logging.level.org.springframework.http.converter.json", "DEBUG\n",
                        "logging/level/shop/config.properties", "WARN",
                        "shop.v2.yml", "a: b"))
                .isEqualTo(Map.of(
                        "logging.level.org.springframework.http.converter.json", "DEBUG",
                        "logging.level.shop.config.properties", "WARN",
                        "a", "b"));
    }

    @Test
    void readsAnyCharacterInProperties() {
        assertThat(convert("a.properties", "größe=日本😀\nescaped=\\ü\npath=c:\\\\ü\ncode=\\u00fc$1"))
                .isEqualTo(Map.of("größe", "日本😀", "escaped", "ü", "path", "c:\\ü", "code", "ü$1"));
    }

    @Test
    void ambiguousLayoutNamesTheKeys() {
        environment.setProperty("spring.application.name", "shop");

        assertThatThrownBy(() -> convert("shop-dev.yml", "a: 1", "shop-prod.yml", "b: 2"))
                .hasMessageContaining("app/shop-dev.yml and app/shop-prod.yml would apply under every profile");
        assertThatThrownBy(() -> convert("db-dev.yml", "{maxSize: 1, url: a}", "db-prod.yml", "{max-size: 2, url: b}"))
                .hasMessageContaining("app/db-dev.yml and app/db-prod.yml both set [max-size, url]");
        assertThatThrownBy(() -> convert("data", "color: blue")).hasMessageContainingAll("app/data", "praetor-consul:");
        assertThat(convert(
                        "a.yml",
                        "{x: 1, y: 1}",
                        "b.yml",
                        "x: 1",
                        "c.yml",
                        "{spring.config.activate.on-profile: default, y: 2}"))
                .isEqualTo(Map.of("x", 1, "y", 2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        dev | shop.yml    | shop-prod.yml        | app/shop-prod.yml to application-prod.yml
        dev | shop.yml    | shop,blue.properties | app/shop,blue.properties to application-blue.properties
        eu  | shop-eu.yml | shop-us.yml          | app/shop-eu.yml to application-eu.yml
        """)
    void documentOfAnInactiveProfileMustBeRenamed(String profile, String first, String second, String rename) {
        environment.setProperty("spring.application.name", "shop");
        environment.setActiveProfiles(profile);

        assertThatThrownBy(() -> convert(first, "a: 1", second, "b: 2")).hasMessageContainingAll(second, rename);
    }

    @Test
    void documentsMayBeNamedAfterTheApplication() {
        environment.setProperty("spring.application.name", "shop");
        environment.setActiveProfiles("prod");

        assertThat(convert("shop-db.yml", "a: 1", "shop-mail.yml", "b: 2")).isEqualTo(Map.of("a", 1, "b", 2));
        assertThat(convert("shop.yml", "a: 1", "shop-prod.yml", "b: 2")).isEqualTo(Map.of("a", 1, "b", 2));
        assertThat(convert(
                        "shop-dev.yml", "{spring.config.activate.on-profile: dev, a: 1}",
                        "shop-prod.yml", "{spring.config.activate.on-profile: prod, a: 2}"))
                .isEqualTo(Map.of("a", 2));
    }

    @Test
    void documentAppliesOnlyIfItsConditionHolds() {
        environment.setActiveProfiles("prod");

        assertThat(convert("application.yml", """
            a: 1
            ---
            spring.config.activate.on-profile: prod & !eu
            a: 2
            ---
            spring.config.activate.on-profile: dev
            a: 3
            """)).isEqualTo(Map.of("a", 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.yml", "a.YAML", "a.properties"})
    void readsFilesAsWindowsSavesThem(String key) {
        assertThat(convert(key, "\uFEFFcity: Zürich\r\nname: x\r\n")).isEqualTo(Map.of("city", "Zürich", "name", "x"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.yml                  | password: [hunter2           | app/a.yml cannot be parsed at line 1
        a.yml                  | {a: hunter2, a: 2}           | app/a.yml cannot be parsed
        a.yml                  | password=hunter2             | app/a.yml is not a mapping
        a.yml                  | &x {a: *x}                   | app/a.yml cannot be parsed
        a.yml                  | a: hunter2\uFFFD             | app/a.yml is not UTF-8
        a.properties           | spring.config.import=hunter2 | has no effect
        spring/profiles/active | hunter2                      | has no effect
        db.maxSize             | hunter2                      | app/db.maxSize and app/db/max-size set the same
        """)
    void rejectsWithoutQuotingTheValue(String key, String value, String message) {
        assertThatThrownBy(() -> convert("db/max-size", "1", key, value))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }
}
