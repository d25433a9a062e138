package dev.praetor.interop.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.client.Metrics;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.spring.LiveProperties;
import dev.praetor.spring.LoadBalancingInterceptor;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.EnableDiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheProperties;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Spring Cloud's clients and refresh scope, in an application that has no code for Praetor. */
@PraetorTest
final class CloudClientsTest {

    @FeignClient("orders")
    interface Orders {
        @GetMapping("/quote")
        String quote();
    }

    @EnableAutoConfiguration
    @EnableDiscoveryClient
    @EnableFeignClients(clients = Orders.class)
    static final class Shop {
        final AtomicInteger requests = new AtomicInteger();
        final List<Set<String>> changes = new CopyOnWriteArrayList<>();

        @Bean
        @LoadBalanced
        RestTemplate template() {
            return new RestTemplate();
        }

        /** Has the starter's interceptor, like a builder to which Spring Boot's customizers were applied. */
        @Bean
        @LoadBalanced
        RestClient.Builder rest(LoadBalancingInterceptor interceptor) {
            return RestClient.builder().requestInterceptor(interceptor);
        }

        @Bean
        @LoadBalanced
        WebClient.Builder web() {
            return WebClient.builder();
        }

        @Bean
        @RefreshScope
        Supplier<String> greeting(@Value("${shop.greeting} ${shop.name:nobody}") String greeting) {
            return () -> greeting;
        }

        @Bean
        StringBuilder sign(@Value("${shop.name:nobody}") String name) {
            return new StringBuilder(name);
        }

        @Bean
        Metrics metrics() {
            return new Metrics() {
                @Override
                public void requestCompleted(String method, String endpoint, int status, Duration duration) {
                    requests.incrementAndGet();
                }
            };
        }

        @EventListener
        void record(EnvironmentChangeEvent event) {
            changes.add(event.getKeys());
        }
    }

    @EnableAutoConfiguration
    static final class Plain {}

    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void everyClientFollowsTheInstancesAndBeansFollowTheKeys(PraetorClient client) throws IOException {
        client.keys().put("app/shop/greeting", "hello");
        Registration near =
                applications.instance(client, Service.named("orders").meta("zone", "a"), "near");
        applications.instance(client, Service.named("orders").meta("zone", "b").tag("far"), "far");
        await().until(() -> client.services().instances("orders").size() == 2);
        ConfigurableApplicationContext shop = applications.run(
                Shop.class,
                "spring.config.import=praetor:app/",
                "praetor.service.meta.zone=a",
                "spring.cloud.loadbalancer.configurations=zone-preference");
        String uri = "http://orders/quote";
        RestClient rest = shop.getBean("rest", RestClient.Builder.class).build();
        WebClient web = shop.getBean("web", WebClient.Builder.class).build();
        List<Supplier<String>> callers = List.of(
                shop.getBean(Orders.class)::quote,
                () -> shop.getBean(RestTemplate.class).getForObject(uri, String.class),
                () -> rest.get().uri(uri).retrieve().body(String.class),
                () -> web.get().uri(uri).retrieve().bodyToMono(String.class).block());
        assertThat(callers.stream().flatMap(caller -> Stream.generate(caller).limit(2)))
                .containsOnly("near/quote");

        DiscoveryClient blocking = shop.getBean(DiscoveryClient.class);
        ReactiveDiscoveryClient reactive = shop.getBean(ReactiveDiscoveryClient.class);
        Runnable lookups = () -> {
            assertThat(blocking.getServices()).contains("orders");
            assertThat(blocking.getInstances("ORDERS")).hasSize(2);
            assertThat(blocking.getInstances("nobody")).isEmpty();
            assertThat(reactive.getServices().collectList().block()).contains("orders");
            assertThat(reactive.getInstances("orders").collectList().block()).hasSize(2);
        };
        lookups.run();
        AtomicInteger requests = shop.getBean(Shop.class).requests;
        requests.set(0);
        for (int round = 0; round < 100; round++) {
            lookups.run();
        }
        // The watches may still be starting.
        assertThat(requests).hasValueLessThan(10);

        client.keys().put("app/praetor/discovery/services/orders/tags", "far");
        await().until(() -> blocking.getInstances("orders").size() == 1);
        client.keys().delete("app/praetor/discovery/services/orders/tags");
        await().until(() -> blocking.getInstances("orders").size() == 2);
        near.close();
        await().untilAsserted(
                        () -> assertThat(callers.stream().map(Supplier::get)).containsOnly("far/quote"));
        assertThat(shop.getBean(LoadBalancerCacheProperties.class).getTtl())
                .as("the cache must expire before an instance has drained")
                .isLessThan(Duration.ofSeconds(1));

        Supplier<?> greeting = shop.getBean("greeting", Supplier.class);
        assertThat(greeting.get()).isEqualTo("hello nobody");
        client.keys().put("app/shop/greeting", "welcome");
        await().until(() -> greeting.get().equals("welcome nobody"));
        assertThat(shop.getBean(Shop.class).changes).contains(Set.of("shop.greeting"));
        LiveProperties live = shop.getBean("praetorCloudRefresh", LiveProperties.class);
        assertThat(Stream.of("shop.greeting", "shop.name", "server.port").filter(live::isLive))
                .containsExactly("shop.greeting");
    }

    @Test
    void leavesDiscoveryToAnotherLibrary(PraetorServer server, PraetorClient client) throws IOException {
        applications.instance(client, Service.named("orders"), "orders");
        ConfigurableApplicationContext shop = applications.run(
                Plain.class,
                "spring.cloud.consul.enabled=true",
                "spring.cloud.service-registry.auto-registration.enabled=false",
                "spring.cloud.consul.host=" + server.getHost(),
                "spring.cloud.consul.port=" + server.getHttpPort(),
                "spring.cloud.consul.discovery.catalog-services-watch.enabled=false");

        DiscoveryClient discovery = shop.getBean(DiscoveryClient.class);
        await().untilAsserted(() -> assertThat(discovery.getInstances("orders")).hasSize(1));
        assertThat(shop.getBeanNamesForType(DiscoveryClient.class)).noneMatch(name -> name.startsWith("praetor"));
        assertThat(shop.getBeanNamesForType(ReactiveDiscoveryClient.class))
                .noneMatch(name -> name.startsWith("praetor"));
        assertThat(shop.getBean(LoadBalancerCacheProperties.class).getTtl()).isEqualTo(Duration.ofSeconds(35));
    }

    @Test
    void applicationStaysUpDuringAnOutageAndUsesOtherDiscoveryClients() {
        ConfigurableApplicationContext shop = applications.run(
                Plain.class,
                "spring.main.web-application-type=servlet",
                "praetor.addresses=127.0.0.1:" + Ports.free(1).get(0),
                "praetor.timeout=200ms",
                "management.endpoint.health.show-details=always",
                "spring.cloud.discovery.client.simple.instances.orders[0].uri=http://127.0.0.1:81");
        // Activates Spring Cloud's health indicators.
        shop.publishEvent(new InstanceRegisteredEvent<>(this, this));

        assertThat(shop.getBean(DiscoveryClient.class).getInstances("orders"))
                .extracting(ServiceInstance::getPort)
                .containsExactly(81);
        String port = shop.getEnvironment().getProperty("local.server.port");
        assertThat(new RestTemplate().getForObject("http://127.0.0.1:" + port + "/actuator/health", String.class))
                .contains("discoveryComposite")
                .doesNotContain("DOWN");
    }
}
