package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.Check;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Service;
import dev.praetor.testing.PraetorTest;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

@PraetorTest
class HealthReportTest {
    @Test
    void tellsDegradedFromDown(PraetorClient client) {
        client.services().register(Service.named("web").id("web-1"));
        client.services().register(Service.named("web").id("web-2"));
        client.services().enableMaintenance("web-2", "new disk");
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(report, true, StandardCharsets.UTF_8);

        assertThat(HealthReport.print(client, out)).isTrue();
        assertThat(report.toString(StandardCharsets.UTF_8)).contains("web: degraded (1 of 2)", "MAINTENANCE new disk");

        client.services().register(Service.named("queue").check(Check.heartbeat(() -> false)));
        assertThat(HealthReport.print(client, out)).isFalse();
        assertThat(report.toString(StandardCharsets.UTF_8)).contains("queue: down (0 of 1)");
    }
}
