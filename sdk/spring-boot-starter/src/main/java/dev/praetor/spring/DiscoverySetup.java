package dev.praetor.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Tunes Spring Cloud's balancer for Praetor, or withdraws Praetor's discovery clients if the application has another
 * one, such as Eureka's. Merging the two would send calls to only the instances that one registry knows, and a gateway
 * would expose the services of both. A condition cannot decide this, because it sees only earlier auto-configurations.
 */
final class DiscoverySetup implements BeanFactoryPostProcessor {

    private static final Log LOG = LogFactory.getLog(DiscoverySetup.class);
    private static final Set<String> OWN = Set.of("praetorDiscoveryClient", "praetorReactiveDiscoveryClient");

    /** Every application with Spring Cloud has these. */
    private static final Set<String> BUILT_IN = Set.of(
            "compositeDiscoveryClient",
            "reactiveCompositeDiscoveryClient",
            "simpleDiscoveryClient",
            "simpleReactiveDiscoveryClient");

    private final ConfigurableEnvironment environment;

    DiscoverySetup(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        List<String> others = Stream.of(DiscoveryClient.class, ReactiveDiscoveryClient.class)
                .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
                .filter(name -> !OWN.contains(name) && !BUILT_IN.contains(name))
                .toList();
        if (others.isEmpty()) {
            addDefaults();
        } else {
            LOG.info("Spring Cloud finds services through " + others + ". Remove these beans to use the starter's.");
            OWN.stream()
                    .filter(beans::containsBeanDefinition)
                    .forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition);
        }
    }

    /** Every other property source overrides these. */
    private void addDefaults() {
        Map<String, Object> defaults = new HashMap<>();
        // With the usual 35 seconds, calls would go to an instance long after it has drained and stopped.
        defaults.put("spring.cloud.loadbalancer.cache.ttl", "200ms");
        String zone = environment.getProperty("praetor.service.meta." + InstanceMetadata.ZONE);
        if (zone != null) {
            defaults.put(InstanceMetadata.ZONE_PROPERTY, zone);
        }
        environment.getPropertySources().addLast(new MapPropertySource("praetorLoadBalancerDefaults", defaults));
    }
}
