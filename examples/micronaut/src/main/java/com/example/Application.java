package com.example;

import io.micronaut.discovery.DiscoveryClient;
import io.micronaut.discovery.ServiceInstance;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.runtime.Micronaut;
import java.net.URI;
import java.util.List;
import reactor.core.publisher.Mono;

/** Registers itself as the service {@code orders}, reads its greeting from a key, and discovers {@code payments}. */
@Controller
public class Application {

    private final Greeting greeting;
    private final DiscoveryClient services;

    Application(Greeting greeting, DiscoveryClient services) {
        this.greeting = greeting;
        this.services = services;
    }

    public static void main(String[] arguments) {
        Micronaut.run(Application.class, arguments);
    }

    @Get("/greeting")
    String greeting() {
        return greeting.getText();
    }

    @Get("/payments")
    Mono<List<URI>> payments() {
        return Mono.from(services.getInstances("payments"))
                .map(found -> found.stream().map(ServiceInstance::getURI).toList());
    }
}
