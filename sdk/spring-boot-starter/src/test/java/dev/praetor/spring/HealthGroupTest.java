package dev.praetor.spring;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.CheckResult;
import dev.praetor.client.Health;
import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

/** The instance's check follows an Actuator health group. */
@Tag("slow")
@PraetorTest
final class HealthGroupTest {

    /** Has an indicator that waits for a permit, and then reports a status with a secret detail. */
    static final class Database {
        final Semaphore responding = new Semaphore(1);
        final AtomicInteger waiting = new AtomicInteger();
        volatile String status = "UP";

        @Bean
        FactoryBean<?> db() {
            String health =
                    (BootVersion.isBefore4() ? Boot3.HEALTH_PACKAGE : "org.springframework.boot.health.contributor.")
                            + "Health";
            return Boot3.implement(health + "Indicator", arguments -> {
                waiting.incrementAndGet();
                responding.acquireUninterruptibly();
                responding.release();
                waiting.decrementAndGet();
                Object builder = Boot3.get(Boot3.type(health), "status", status);
                return Boot3.get(Boot3.get(builder, "withDetail", "password", "secret"), "build");
            });
        }
    }

    private static void awaitCheck(PraetorClient client, Health status, String output) {
        await().untilAsserted(() -> assertThat(client.services().health("shop").stream()
                        .flatMap(instance -> instance.checks().stream())
                        .filter(check -> check.name().equals("readiness")))
                .singleElement()
                .extracting(CheckResult::status, CheckResult::output)
                .isEqualTo(List.of(status, output)));
    }

    @Test
    void checkFollowsTheReadinessGroupAndNamesTheFailingComponent(PraetorClient client) {
        SpringApplication application = new SpringApplication(TestApplication.Everything.class);
        Database database = new Database();
        application.addInitializers(
                (GenericApplicationContext context) -> context.registerBean(Database.class, () -> database));
        try (ConfigurableApplicationContext context = application.run(
                "--spring.application.name=shop",
                "--praetor.service.heartbeat=3s",
                "--management.endpoint.health.probes.enabled=true",
                "--management.endpoint.health.group.readiness.include=readinessState,db,praetor",
                "--management.endpoint.health.group.readiness.status.order=FATAL,DOWN,OUT_OF_SERVICE,UP,UNKNOWN",
                "--management.endpoint.health.group.readiness.status.http-mapping.down=503",
                "--management.endpoint.health.group.readiness.status.http-mapping.fatal=500")) {
            awaitCheck(client, Health.PASSING, "");
            for (String failing : List.of("DOWN", "FATAL")) {
                database.status = failing;
                awaitCheck(
                        client,
                        Health.CRITICAL,
                        "The health group readiness is " + failing + ": db is " + failing + ".");
                // The agent defers a change of only the output.
                database.status = "UNKNOWN";
                awaitCheck(client, Health.PASSING, "");
            }

            database.responding.acquireUninterruptibly();
            try {
                awaitCheck(client, Health.CRITICAL, "The health group readiness did not respond within 4.5s.");
                assertThat(database.waiting).hasValue(1);

                // A later heartbeat does not wait for an overdue evaluation, which could make the check pass.
                HealthGroup group = Objects.requireNonNull(HealthGroup.find(context, client, "readiness"));
                Optional<String> overdue = group.problem(Duration.ofMillis(1));
                assertThat(group.problem(Duration.ofDays(1))).isPresent().isEqualTo(overdue);
            } finally {
                database.responding.release();
            }
            awaitCheck(client, Health.PASSING, "");
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            awaitCheck(client, Health.CRITICAL, "The readiness state is REFUSING_TRAFFIC.");
        }
    }

    @Test
    void instanceThatStartsUnhealthyGivesTheReasonBeforeItsFirstHeartbeat(
            PraetorServer server, PraetorClient client, @TempDir Path directory) throws IOException {
        try (ConfigurableApplicationContext context = TestApplication.runWeb(
                "spring.application.name=shop",
                "praetor.service.heartbeat=1h",
                "praetor.service.healthGroup=traffic",
                "management.endpoint.health.group.traffic.include=*",
                "management.health.diskspace.path=" + directory.resolve("data"))) {
            awaitCheck(client, Health.CRITICAL, "The health group traffic is DOWN: diskSpace is DOWN.");
            Files.createDirectory(directory.resolve("data"));
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(server).within(Duration.ofMinutes(1)).hasHealthyService("shop");
        }
    }

    @Test
    void missingGroupAndMisspelledPropertyFailTheStart() {
        assertThatThrownBy(
                        () -> TestApplication.run("praetor.service.name=shop", "praetor.service.health-group=trafic"))
                .hasMessageContainingAll("praetor.service.health-group", "\"trafic\"");
        assertThatThrownBy(() -> TestApplication.run("praetor.service.health-groups=traffic"))
                .rootCause()
                .hasMessageContaining("praetor.service.health-groups");
    }
}
