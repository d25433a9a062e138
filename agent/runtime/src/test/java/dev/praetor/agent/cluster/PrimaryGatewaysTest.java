package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PrimaryGatewaysTest {

    @Test
    void followsDiscoveredGatewaysAndKeepsThemDuringAnOutage() throws IOException {
        Queue<List<String>> results =
                new ArrayDeque<>(List.of(List.of("10.0.0.1", "10.0.0.2:443"), List.of(), List.of("a:b", "10.0.0.3")));
        PrimaryGateways gateways = new PrimaryGateways(List.of("provider=k8s", "fixed.localhost:9"), entries -> {
            assertThat(entries).containsExactly("provider=k8s");
            return results.remove();
        });

        assertThat(addresses(gateways)).containsExactly("fixed.localhost:9");
        assertThat(refreshed(gateways)).containsExactly("fixed.localhost:9", "10.0.0.1:8443", "10.0.0.2:443");
        assertThat(refreshed(gateways)).containsExactly("fixed.localhost:9", "10.0.0.1:8443", "10.0.0.2:443");
        assertThat(refreshed(gateways)).containsExactly("fixed.localhost:9", "10.0.0.3:8443");
    }

    @Test
    void rejectsAnInvalidAddress() {
        assertThatThrownBy(() -> new PrimaryGateways(List.of("a:b"), entries -> entries))
                .hasMessageStartingWith("invalid address \"a:b\" in primary_gateways");
    }

    private static List<String> refreshed(PrimaryGateways gateways) {
        CompletableFuture<List<String>> after = new CompletableFuture<>();
        gateways.refresh(() -> after.complete(addresses(gateways)));
        return after.join();
    }

    private static List<String> addresses(PrimaryGateways gateways) {
        return gateways.addresses().stream()
                .map(address -> address.getHostString() + ":" + address.getPort())
                .toList();
    }
}
