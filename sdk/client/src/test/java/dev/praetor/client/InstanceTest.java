package dev.praetor.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class InstanceTest {
    @Test
    void uriSeparatesThePathFromThePort() {
        Instance instance = Instance.at("10.0.0.1", 8080);
        assertThat(instance.uri("orders")).hasToString("http://10.0.0.1:8080/orders");
        assertThat(instance.uri("")).hasToString("http://10.0.0.1:8080");
        assertThat(instance.uri("https", "/orders")).hasToString("https://10.0.0.1:8080/orders");
        assertThat(Instance.at("::1", 0).uri("/a")).hasToString("http://[::1]/a");
    }
}
