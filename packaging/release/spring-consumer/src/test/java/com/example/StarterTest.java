package com.example;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.spring.Live;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.SpringBootTest;

/** The application has neither a web server nor Actuator, which the starter must not require. */
@SpringBootTest(properties = {"spring.config.import=praetor:app/", "praetor.service.name=worker"})
@PraetorTest(command = "kv put app/pool/size 4")
class StarterTest {

    @SpringBootApplication
    static class Application {}

    @ConfigurationProperties("pool")
    record Pool(int size) {}

    @Autowired
    private Live<Pool> pool;

    @Test
    void registersAndFollowsItsConfiguration(PraetorServer server) {
        assertThat(server).within(Duration.ofMinutes(1)).hasHealthyService("worker");
        assertThat(pool.get().size()).isEqualTo(4);
        try (PraetorClient client = PraetorClient.create()) {
            client.keys().put("app/pool/size", "8");
        }
        await().until(() -> pool.get().size() == 8);
    }
}
