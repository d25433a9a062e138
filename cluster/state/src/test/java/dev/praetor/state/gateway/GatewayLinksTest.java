package dev.praetor.state.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.memory.Budget;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.Machine;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GatewayLinksTest {

    private final Machine machine = new Machine();

    private int expand(int listeners) {
        ConfigEntry gateway = EntryReader.read(Map.of(
                "Kind",
                "ingress-gateway",
                "Name",
                "edge",
                "Listeners",
                IntStream.range(0, listeners)
                        .mapToObj(n ->
                                Map.of("Port", 8000 + n, "Protocol", "tcp", "Services", List.of(Map.of("Name", "*"))))
                        .toList()));
        return GatewayLinks.of(machine.snapshot(), gateway, Budget.of(2048, "the list", "shorten it"))
                .size();
    }

    @Test
    void chargesWildcardListenersTimesServices() {
        for (String service : List.of("a", "b", "c")) {
            machine.register(
                    "n1",
                    Machine.service(service + "-proxy", service + "-proxy")
                            .kind("connect-proxy")
                            .port(20)
                            .proxy(new ConnectProxyConfigBuilder()
                                    .destinationServiceName(service)
                                    .build())
                            .build());
        }

        assertThat(expand(2)).isEqualTo(6);
        assertThatThrownBy(() -> expand(3)).hasMessage("the list exceeds the limit of 2048 bytes; shorten it");
    }
}
