package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@PraetorTest
class DiscoveryTest {

    @Test
    void findsARegisteredService(PraetorServer server, PraetorClient client) {
        server.register("web", 8080, Duration.ofHours(1));
        assertEquals(1, client.services().instances("web").size());
    }
}
