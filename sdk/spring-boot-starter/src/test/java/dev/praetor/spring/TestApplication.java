package dev.praetor.spring;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** An application with only the starter's beans, which starts quickly. */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration(PraetorAutoConfiguration.class)
class TestApplication {

    @ConfigurationProperties("shop")
    record Shop(@DefaultValue("0") int limit) {}

    /** Adds a web server and Actuator. */
    @EnableAutoConfiguration
    static class Everything {}

    final Live<Shop> shop;
    final List<ConfigChangedEvent> events = new CopyOnWriteArrayList<>();

    TestApplication(Live<Shop> shop) {
        this.shop = shop;
    }

    @EventListener
    void record(ConfigChangedEvent event) {
        events.add(event);
    }

    static ConfigurableApplicationContext run(String... properties) {
        SpringApplication application = new SpringApplication(TestApplication.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        return run(application, properties);
    }

    static ConfigurableApplicationContext runWith(Class<?> beans, String... properties) {
        SpringApplication application = new SpringApplication(TestApplication.class, beans);
        application.setWebApplicationType(WebApplicationType.NONE);
        return run(application, properties);
    }

    static ConfigurableApplicationContext runWeb(String... properties) {
        return run(new SpringApplication(TestApplication.class, Everything.class), properties);
    }

    private static ConfigurableApplicationContext run(SpringApplication application, String... properties) {
        return application.run(Stream.of(properties).map(each -> "--" + each).toArray(String[]::new));
    }

    static int limit(ConfigurableApplicationContext context) {
        return context.getBean(TestApplication.class).shop.get().limit();
    }
}
