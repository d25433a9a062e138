package dev.praetor.spring;

import static dev.praetor.client.ConfigReport.Status.APPLIED;
import static dev.praetor.client.ConfigReport.Status.REJECTED;
import static dev.praetor.client.ConfigReport.Status.RESTART_NEEDED;
import static dev.praetor.spring.TestApplication.limit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.client.ConfigReport;
import dev.praetor.client.Keys;
import dev.praetor.client.RawResponse;
import dev.praetor.testing.PraetorServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Changes the keys of a running application, and compares its log and its reports with the effect. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
final class RefreshTest {

    @RegisterExtension
    static final PraetorServer SERVER = PraetorServer.create();

    @ConfigurationProperties("mail")
    record Mail(String host) {}

    /** Stands for a third party's class. */
    public static final class Pool {
        public void setConnectionTimeout(long millis) {}

        public void setMaxAge(Duration age) {}
    }

    @EnableConfigurationProperties({Mail.class, TestApplication.Shop.class})
    static final class Beans {
        @Value("${retries}")
        int retries;

        Beans(Mail mail) {}

        @Bean
        @ConfigurationProperties("pool")
        Pool pool() {
            return new Pool();
        }

        @Bean
        @ConditionalOnProperty("audit.enabled")
        String audit() {
            return "audit";
        }

        @Bean
        LiveProperties handledByListener() {
            return "mail.signature"::equals;
        }
    }

    private final Keys keys = SERVER.client().keys();

    private ConfigurableApplicationContext run() {
        keys.putAll(Map.of("app/retries", "3", "app/name", "shop"));
        return TestApplication.runWith(
                Beans.class,
                "spring.config.import=praetor:app/,optional:praetor:shared/",
                "praetor.service.name=shop",
                "logging.level.dev.praetor.spring=info",
                "logging.group.both=first,second",
                "fixed=flag");
    }

    /** Waits for the report on the current keys under a prefix. */
    private static ConfigReport report(String prefix) {
        return await().until(
                        () -> SERVER.client().configuration(prefix).reports().stream()
                                .filter(report -> !report.pending())
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private ConfigReport change(String key, String value) {
        keys.put("app/" + key, value);
        return report("app/");
    }

    @Test
    void logAndReportNameWhatNeedsARestart(CapturedOutput log) {
        try (ConfigurableApplicationContext context = run()) {
            assertThat(report("app/").status()).isEqualTo(APPLIED);
            assertThat(change("application.yml", """
                shop.limit: ${unit}
                unit: 5
                unused: 1
                fixed: key
                mail.signature: x
                praetor.discovery.services.orders.tags: green
                """).status()).isEqualTo(APPLIED);
            assertThat(limit(context)).isEqualTo(5);
            assertThat(log)
                    .contains(
                            "Applied a configuration change to [mail.signature, praetor.discovery.services.orders.tags,"
                                    + " shop.limit, unit, unused]")
                    .contains("The change to [fixed] under praetor:app/ has no effect, because commandLineArgs")
                    .doesNotContain("Restart");

            keys.putAll(Map.of(
                    "app/retries", "4",
                    "app/more.yml",
                            "{mail.host: a, pool.connection-timeout: 9, audit.enabled: on, praetor.service.tags: a}"));
            String names = "audit.enabled, mail.host, pool.connection-timeout, praetor.service.tags, retries";
            assertThat(report("app/"))
                    .extracting(ConfigReport::status, ConfigReport::reason)
                    .containsExactly(RESTART_NEEDED, names);
            assertThat(log).contains("Restart the application to apply the change to [" + names + "]");
            assertThat(report("shared/").status()).isEqualTo(APPLIED);

            keys.delete("app/more.yml");
            assertThat(report("app/").reason()).isEqualTo("retries");
            assertThat(change("retries", "3").status()).isEqualTo(APPLIED);
        }
    }

    @Test
    void valuesThatWouldFailTheNextStartAreRejected(CapturedOutput log) {
        try (ConfigurableApplicationContext context = run()) {
            for (String name :
                    List.of("logging.level.shop", "pool.connection-timeout", "pool.max-age", "shop.limit", "retries")) {
                ConfigReport report = change(name, "hunter2");
                assertThat(report.status()).isEqualTo(REJECTED);
                assertThat(report.reason()).contains(name).doesNotContain("hunter2");
                keys.delete("app/" + name);
            }
            assertThat(report("app/").reason()).contains("retries must be set");
            assertThat(report("shared/").status()).isEqualTo(APPLIED);
            assertThat(context.getEnvironment().getProperty("retries")).isEqualTo("3");
            assertThat(change("retries", "3").status()).isEqualTo(APPLIED);
            assertThat(log).doesNotContain("hunter2");
        }
    }

    @Test
    void aFailedReadDelaysADeletionInsteadOfRejectingIt(CapturedOutput log) throws IOException {
        keys.putAll(Map.of("config/shop/a", "1", "config/application/b", "2"));
        AtomicBoolean failing = new AtomicBoolean();
        HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        ExecutorService threads = Executors.newCachedThreadPool();
        proxy.setExecutor(threads);
        proxy.createContext("/", exchange -> {
            String target = exchange.getRequestURI().toString();
            RawResponse response = failing.get() && target.contains("/config/shop/")
                    ? new RawResponse(400, Map.of(), new byte[0])
                    : SERVER.client().request("GET", target);
            response.headers().forEach((name, value) -> {
                if (name.regionMatches(true, 0, "x-", 0, 2)) {
                    exchange.getResponseHeaders().add(name, value);
                }
            });
            exchange.sendResponseHeaders(response.status(), 0);
            exchange.getResponseBody().write(response.body());
            exchange.close();
        });
        proxy.start();
        try (ConfigurableApplicationContext context = TestApplication.run(
                "spring.config.import=praetor-consul:",
                "spring.application.name=shop",
                "praetor.addresses=127.0.0.1:" + proxy.getAddress().getPort())) {
            failing.set(true);
            keys.deleteAll("config/application/");
            await().untilAsserted(() -> assertThat(log).contains("Cannot check a deletion"));
            assertThat(context.getEnvironment().getProperty("b")).isEqualTo("2");

            failing.set(false);
            await().until(() -> context.getEnvironment().getProperty("b") == null);
            assertThat(context.getBean(ConfigRefresher.class).rejected()).isZero();
        } finally {
            proxy.stop(0);
            threads.shutdownNow();
        }
    }

    @Test
    void consulLayoutMayLoseALocationButNotAllKeys() {
        Map<String, String> all = Map.of("config/shop/a", "1", "config/application/b", "2");
        keys.putAll(all);
        try (ConfigurableApplicationContext context = TestApplication.run(
                "spring.config.import=praetor-consul:", "spring.application.name=shop", "praetor.service.name=shop")) {
            List<String> prefixes = List.of("config/shop/", "config/application/");
            prefixes.forEach(RefreshTest::report);
            keys.deleteAll("config/");
            assertThat(prefixes).map(prefix -> report(prefix).status()).containsOnly(REJECTED);
            assertThat(context.getEnvironment().resolvePlaceholders("${a} ${b}"))
                    .isEqualTo("1 2");

            keys.putAll(all);
            assertThat(prefixes).map(prefix -> report(prefix).status()).containsOnly(APPLIED);
            assertThat(context.getBean(TestApplication.class).events).isEmpty();

            keys.deleteAll("config/application/");
            assertThat(report("config/application/").status()).isEqualTo(APPLIED);
            assertThat(context.getEnvironment().getProperty("b")).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PRAETOR=/usr/bin/praetor SHOP=x PRAETOR_CONFIG=/etc PRAETOR_SERVICE=x PRAETOR_TLS=1 PRAETOR_LOGIN=x"
                        + " PRAETOR_DISCOVERY=x",
                "PRAETOR_PORT=tcp://127.0.0.1:1 PRAETOR_SERVICE_PORT=1 PRAETOR_SERVICE_HOST=x"
                        + " PRAETOR_SERVICE_PORT_HTTP=1 PRAETOR_PORT_1_TCP=x",
                "PRAETOR_SERVICE_PORT=tcp://127.0.0.1:1 PRAETOR_JAVA_HOME=/jdk PRAETOR_JAVA_OPTIONS=-ea"
                        + " PRAETOR_SKIP_BUILD=1"
            })
    void unrelatedVariablesAreIgnored(String assignments) {
        Map<String, Object> variables = new HashMap<>(Map.of("PRAETOR_SERVICE_NAME", "shop"));
        Stream.of(assignments.split(" ", -1))
                .map(each -> each.split("=", 2))
                .forEach(each -> variables.put(each[0], each[1]));
        StandardEnvironment environment = new StandardEnvironment();
        String source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(source, new SystemEnvironmentPropertySource(source, variables));
        keys.put("app/praetor/service/port", "80");
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(TestApplication.class)
                .web(WebApplicationType.NONE)
                .environment(environment)
                .run("--spring.config.import=praetor:app/")) {
            assertThat(limit(context)).isZero();
            assertThat(Registrar.configuredPort(environment)).isEqualTo(80);
            assertThat(change("praetor/discovery/exclude", "db").status()).isEqualTo(APPLIED);
            assertThat(context.getBean(LiveBindings.class)
                            .live(PraetorProperties.class)
                            .get()
                            .discovery()
                            .exclude())
                    .containsExactly("db");
            assertThat(change("praetor/discovery/services/orders", "blue").status())
                    .isEqualTo(REJECTED);
        }
    }

    @Test
    void logLevelsChangeAndReturn() {
        try (ConfigurableApplicationContext context = run()) {
            assertThat(change("application.yml", "logging.level: {both: debug, quiet: off}")
                            .status())
                    .isEqualTo(APPLIED);
            assertThat(LoggerFactory.getLogger("second.Type").isDebugEnabled()).isTrue();
            assertThat(LoggerFactory.getLogger("quiet").isErrorEnabled()).isFalse();

            change("application.yml", "");
            assertThat(LoggerFactory.getLogger("second.Type").isInfoEnabled()).isFalse();
            assertThat(LoggerFactory.getLogger("quiet").isWarnEnabled()).isTrue();
            assertThat(context.getBean(ConfigRefresher.class).applied()).isEqualTo(2);
        }
    }

    @Test
    void reportReturnsWithTheRegistration() {
        try (ConfigurableApplicationContext context = run()) {
            change("shop/limit", "many");
            context.stop();
            await().until(() -> SERVER.client().configuration("app/").reports().isEmpty());
            context.start();

            assertThat(report("app/").status()).isEqualTo(REJECTED);
        }
    }
}
