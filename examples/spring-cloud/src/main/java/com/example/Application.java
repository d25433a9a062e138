package com.example;

import java.net.URI;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Registers itself as the service {@code orders}, reads its greeting from a key, and discovers {@code payments}. */
@SpringBootApplication
@EnableConfigurationProperties(Greeting.class)
@RestController
public class Application {

    private final Greeting greeting;
    private final DiscoveryClient services;

    Application(Greeting greeting, DiscoveryClient services) {
        this.greeting = greeting;
        this.services = services;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Application.class, arguments);
    }

    @GetMapping("/greeting")
    String greeting() {
        return greeting.getText();
    }

    @GetMapping("/payments")
    List<URI> payments() {
        return services.getInstances("payments").stream()
                .map(ServiceInstance::getUri)
                .toList();
    }
}
