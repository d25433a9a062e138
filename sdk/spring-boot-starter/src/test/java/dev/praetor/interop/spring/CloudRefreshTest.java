package dev.praetor.interop.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.ConfigReport;
import dev.praetor.client.PraetorClient;
import dev.praetor.spring.ConfigChangedEvent;
import dev.praetor.spring.PraetorAutoConfiguration;
import dev.praetor.spring.PraetorCloudAutoConfiguration;
import dev.praetor.testing.PraetorTest;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;

/** In this package, because tests/end-to-end/spring-versions runs the starter's other tests without Spring Cloud. */
@Tag("slow")
@PraetorTest
final class CloudRefreshTest {

    @ImportAutoConfiguration({
        RefreshAutoConfiguration.class,
        PraetorAutoConfiguration.class,
        PraetorCloudAutoConfiguration.class
    })
    static final class Beans {
        final List<ConfigChangedEvent> events = new CopyOnWriteArrayList<>();

        @EventListener
        void record(ConfigChangedEvent event) {
            events.add(event);
        }

        @Bean
        @RefreshScope
        Supplier<String> hours(@Value("${zone}") String zone) {
            return ZoneId.of(zone)::getId;
        }

        @Bean
        @Lazy
        @RefreshScope
        Runnable neverWorked(@Value("${missing}") int missing) {
            return () -> {};
        }
    }

    private static ConfigReport change(PraetorClient client, String document) {
        client.keys().put("app/a.yml", document);
        return await().until(
                        () -> client.configuration("app/").reports().stream()
                                .filter(report -> !report.pending())
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void beanThatCannotBeRecreatedRejectsTheChange(PraetorClient client, @TempDir Path directory) {
        client.keys().put("app/a.yml", "zone: UTC");
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Beans.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.config.import=praetor:app/",
                        "--spring.cloud.discovery.enabled=false",
                        "--praetor.service.name=shop",
                        "--praetor.last-known=" + directory)) {
            Supplier<?> hours = context.getBean("hours", Supplier.class);

            ConfigReport report = change(client, "{zone: hunter2, shop.limit: 5, logging.level.hours: debug}");

            assertThat(report.status()).isEqualTo(ConfigReport.Status.REJECTED);
            assertThat(report.reason())
                    .contains("bean hours", "shop.limit, zone")
                    .doesNotContain("hunter2", "restart");
            assertThat(hours.get()).isEqualTo("UTC");
            assertThat(context.getEnvironment().getProperty("shop.limit")).isNull();
            assertThat(LoggerFactory.getLogger("hours").isDebugEnabled()).isFalse();
            assertThat(context.getBean(Beans.class).events).isEmpty();
            assertThat(directory.toFile().listFiles())
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("hunter2"));

            assertThat(change(client, "zone: Europe/Paris").status()).isEqualTo(ConfigReport.Status.APPLIED);
            assertThat(hours.get()).isEqualTo("Europe/Paris");
        }
    }
}
