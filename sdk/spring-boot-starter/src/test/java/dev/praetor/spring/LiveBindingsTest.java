package dev.praetor.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Pattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.validation.annotation.Validated;

final class LiveBindingsTest {

    @Validated
    @ConfigurationProperties(prefix = "pool", ignoreUnknownFields = false)
    record Pool(
            @DefaultValue("1") int min,
            @DefaultValue("5") @Max(100) int max,

            @Pattern(regexp = "[a-z]*", message = "is ${validatedValue}")
            String label) {
        Pool {
            if (min > max) {
                throw new IllegalArgumentException("min exceeds max: " + min);
            }
        }
    }

    @ConfigurationProperties("shop")
    public static class Shop {
        private int limit = 10;
        private String owner;
        private final Map<String, Boolean> flags = new HashMap<>();
        private final List<String> regions = new ArrayList<>();
        private final Banner banner = new Banner();

        public int getLimit() {
            return limit;
        }

        public void setLimit(int limit) {
            this.limit = limit;
        }

        public String getOwner() {
            return owner;
        }

        public void setOwner(String owner) {
            this.owner = owner;
        }

        public Map<String, Boolean> getFlags() {
            return flags;
        }

        public List<String> getRegions() {
            return regions;
        }

        public Banner getBanner() {
            return banner;
        }
    }

    public static class Banner {
        private String text = "none";

        public String getText() {
            return text;
        }

        public void setText(String text) {
            this.text = text;
        }
    }

    @ConfigurationProperties("legacy")
    public static class Legacy {
        private static final Map<String, String> LABELS = new HashMap<>();
        private static int limit;
        private int hidden;

        public void setLimit(int value) {
            limit = value;
        }

        public void setRegion(String value) {
            region = value;
        }

        public void setHidden(int hidden) {
            this.hidden = hidden;
        }

        public void setZoneCount(int ignored) {}

        public Map<String, String> getLabels() {
            return LABELS;
        }
    }

    private static String region;

    @EnableConfigurationProperties({Shop.class, Legacy.class})
    static class Beans {}

    private static final Import LOCATION = new Import("app/", false);

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final LiveBindings bindings = new LiveBindings(context);
    private Live<Pool> pool;
    private Shop shop;

    @BeforeEach
    void start() {
        context.getEnvironment().getPropertySources().addLast(new ImportAnchor(LOCATION));
        context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("file", Map.of("pool.label", "${team:nobody}")));
        context.register(Beans.class);
        context.refresh();
        pool = bindings.live(Pool.class);
        shop = context.getBean(Shop.class);
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private Set<String> apply(String... keysAndValues) {
        return bindings.apply(List.of(ImportedProperties.of(
                        LOCATION, KeyConverterTest.keys(keysAndValues), context.getEnvironment())))
                .change()
                .names();
    }

    @Test
    void changeReachesEverythingAndDeletionRestoresTheDefaults() {
        shop.setOwner("set by the application");

        apply("pool/max", "7", "a.yml", "shop: {limit: 3, flags: {sale: on}, regions: [eu], banner: {text: hi}}");

        assertThat(pool.get()).isEqualTo(new Pool(1, 7, "nobody"));
        assertThat(context.getEnvironment().getProperty("pool.max")).isEqualTo("7");
        assertThat(shop)
                .extracting("limit", "flags", "regions", "banner.text", "owner")
                .containsExactly(3, Map.of("sale", true), List.of("eu"), "hi", "set by the application");

        apply();

        assertThat(pool.get()).isEqualTo(new Pool(1, 5, "nobody"));
        assertThat(shop)
                .extracting("limit", "flags", "regions", "banner.text")
                .containsExactly(10, Map.of(), List.of(), "none");
    }

    private List<String> needingRestart(String... keysAndValues) {
        return bindings.apply(List.of(ImportedProperties.of(
                        LOCATION, KeyConverterTest.keys(keysAndValues), context.getEnvironment())))
                .needingRestart(PropertyNames.of(List.of()));
    }

    @Test
    void rejectionRestoresStaticFields() {
        Legacy.limit = 10;
        apply("a.yml", "legacy: {region: eu}");

        assertThatThrownBy(() -> apply("a.yml", "legacy: {labels: {a: b}, limit: -1, region: us, zoneCount: x}"))
                .hasMessageContaining("legacy.zone-count");

        assertThat(Legacy.limit).isEqualTo(10);
        assertThat(Legacy.LABELS).isEmpty();
        assertThat(region).isEqualTo("eu");
    }

    @Test
    void valueThatDoesNotReachItsFieldNeedsARestart() {
        assertThat(needingRestart("legacy/limit", "3")).isEmpty();
        assertThat(needingRestart("legacy/hidden", "4")).containsExactly("legacy.hidden", "legacy.limit");
        assertThat(Legacy.limit).isEqualTo(3);
        assertThat(context.getBean(Legacy.class).hidden).isZero();
    }

    @ParameterizedTest
    @CsvSource({"dev.praetor, 0", "dev.praetor.spring, 0", "dev.prae, 1", "com.example, 1"})
    void classOutsideTheApplicationsPackageNeedsARestart(String root, int pending) {
        AutoConfigurationPackages.register(context, root);

        assertThat(needingRestart("shop/limit", "3")).hasSize(pending);
        assertThat(shop.getLimit()).isEqualTo(3);
    }

    @Test
    void failedListenerRejectsTheChangeAndSeesThePreviousValuesAgain() {
        apply("shop/regions", "eu");
        List<Integer> seen = new ArrayList<>();
        context.addApplicationListener(event -> {
            if (event instanceof PayloadApplicationEvent<?>) {
                seen.add(bindings.live(Shop.class).get().getLimit());
                if (shop.getLimit() == 3) {
                    throw new IllegalStateException("hunter2");
                }
            }
        });

        assertThatThrownBy(
                        () -> apply("pool/max", "7", "a.yml", "shop: {limit: 3, flags: {a: on}, banner: {text: hi}}"))
                .hasMessageContainingAll("ConfigChangedEvent", "IllegalStateException", "shop.limit")
                .hasMessageNotContainingAny("hunter2", "restart");

        assertThat(seen).containsExactly(3, 10);
        assertThat(pool.get().max()).isEqualTo(5);
        assertThat(context.getEnvironment().resolvePlaceholders("${shop.regions} ${pool.max:none}"))
                .isEqualTo("eu none");
        assertThat(shop)
                .extracting("limit", "flags", "regions", "banner.text")
                .containsExactly(10, Map.of(), List.of("eu"), "none");
    }

    @Test
    void changeFollowsPlaceholders() {
        assertThat(apply("team", "red")).containsExactly("pool.label", "team");
        assertThat(pool.get().label()).isEqualTo("red");
    }

    @Test
    void documentThatShortensAListChangesIt() {
        apply("application.yml", "shop.regions: [eu, us]");
        apply("application.yml", "shop.regions: [eu, us]", "application-default.yml", "shop.regions: [eu]");

        assertThat(shop.getRegions()).containsExactly("eu");
    }

    @Test
    void deletedKeyUncoversAnotherSpellingInAnUnchangedDocument() {
        String general = "shop.Limit: 2";
        String profile = "shop.limit: 5";
        apply("application.yml", general, "application-default.yml", profile, "shop.Limit", "2");
        assertThat(shop.getLimit()).isEqualTo(2);

        apply("application.yml", general, "application-default.yml", profile);
        assertThat(shop.getLimit()).isEqualTo(5);
    }

    @Test
    void readerNeverMissesAPropertyThatMovesBetweenDocuments() {
        apply("a.yml", "color: red");
        CompletableFuture<?> moves = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 200; i++) {
                apply(i % 2 == 0 ? "b.yml" : "a.yml", "color: red");
            }
        });

        while (!moves.isDone()) {
            assertThat(context.getEnvironment().getProperty("color")).isEqualTo("red");
        }
        moves.join();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        pool/max   | 101     | pool.max must be less than or equal to 100
        pool/min   | 77      | pool was rejected by its constructor
        pool/label | hunter2 | pool.label is invalid
        """)
    void summaryOmitsMessagesThatMayQuoteAValue(String key, String value, String summary) {
        assertThatThrownBy(() -> apply(key, value))
                .isInstanceOfSatisfying(
                        InvalidConfigException.class,
                        invalid ->
                                assertThat(invalid.summary()).contains(summary).doesNotContain(value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        shop/limit | hunter2       | shop.limit
        pool/max   | hunter2       | pool.max
        pool/max   | 101           | pool.max
        pool/min   | 6             | min exceeds max
        pool/mxa   | hunter2       | pool.mxa
        pool/label | ${pool.label} | pool.label
        """)
    void invalidValueAppliesNothing(String key, String value, String message) {
        assertThatThrownBy(() -> apply("shop/banner/text", "hi", "team", "red", key, value))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");

        assertThat(shop.getBanner().getText()).isEqualTo("none");
        assertThat(pool.get()).isEqualTo(new Pool(1, 5, "nobody"));
        assertThat(context.getEnvironment().getProperty("team")).isNull();
    }
}
