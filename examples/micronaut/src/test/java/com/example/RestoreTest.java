package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.testing.PraetorServer;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Micronaut reads a key's index as a 32-bit number, so a restore into a new cluster must keep it small. */
class RestoreTest {

    @Test
    void startsAfterARestoreIntoANewCluster(@TempDir Path directory) {
        Path backup = directory.resolve("backup.snap");
        try (PraetorServer lost = PraetorServer.create().start()) {
            lost.client().keys().put("config/orders/greeting.text", "restored");
            lost.run("snapshot save " + backup);
        }
        try (PraetorServer rebuilt = PraetorServer.create().start()) {
            rebuilt.run("snapshot restore " + backup);
            assertThat(rebuilt.run("kv get -detailed config/orders/greeting.text"))
                    .as("the index has jumped by millions")
                    .containsPattern("ModifyIndex +\\d{8}\n");
            Map<String, Object> agent = Map.of("consul.client.defaultZone", "127.0.0.1:" + rebuilt.getHttpPort());
            try (EmbeddedServer application = ApplicationContext.run(EmbeddedServer.class, agent)) {
                assertThat(application
                                .getApplicationContext()
                                .getBean(Application.class)
                                .greeting())
                        .isEqualTo("restored");
            }
        }
    }
}
