package dev.praetor.spring;

import dev.praetor.client.PraetorClient;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.web.client.RestClient;

/** Connects Spring Cloud's discovery and refresh to Praetor, in applications that have Spring Cloud. */
@AutoConfiguration(
        after = PraetorAutoConfiguration.class,
        afterName = "org.springframework.cloud.autoconfigure.RefreshAutoConfiguration",
        beforeName = {
            "org.springframework.cloud.client.CommonsClientAutoConfiguration",
            "org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration",
            "org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration"
        })
@ConditionalOnBooleanProperty(name = "praetor.enabled", matchIfMissing = true)
public final class PraetorCloudAutoConfiguration {

    PraetorCloudAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DiscoveryClient.class)
    @ConditionalOnDiscoveryEnabled
    static final class WithDiscovery {

        @Bean
        WatchedCatalog praetorWatchedCatalog(
                ConfigurableApplicationContext context, PraetorClient client, LiveBindings bindings) {
            AtomicLong changes = new AtomicLong();
            return new WatchedCatalog(client, Route.selectedBy(bindings), () -> {
                if (context.isActive() && !context.isClosed()) {
                    context.publishEvent(new HeartbeatEvent(client, changes.incrementAndGet()));
                }
            });
        }

        @Bean
        @ConditionalOnBooleanProperty(name = "spring.cloud.discovery.blocking.enabled", matchIfMissing = true)
        PraetorDiscoveryClient praetorDiscoveryClient(WatchedCatalog catalog) {
            return new PraetorDiscoveryClient(catalog);
        }

        @Bean
        static DiscoverySetup praetorDiscoverySetup(ConfigurableEnvironment environment) {
            return new DiscoverySetup(environment);
        }

        /** With both balancers, the second would take the address that the first has chosen for a service name. */
        @Bean
        static BeanPostProcessor praetorLoadBalancedBuilders(ConfigurableApplicationContext context) {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (bean instanceof RestClient.Builder builder
                            && context.containsBeanDefinition(name)
                            && context.findAnnotationOnBean(name, LoadBalanced.class) != null) {
                        builder.requestInterceptors(all -> all.removeIf(LoadBalancingInterceptor.class::isInstance));
                    }
                    return bean;
                }
            };
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(name = "reactor.core.publisher.Flux")
        @ConditionalOnReactiveDiscoveryEnabled
        static final class WithReactor {

            @Bean
            PraetorReactiveDiscoveryClient praetorReactiveDiscoveryClient(WatchedCatalog catalog) {
                return new PraetorReactiveDiscoveryClient(catalog);
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RefreshScope.class)
    static final class WithRefresh {

        @Bean
        @ConditionalOnBean(RefreshScope.class)
        CloudRefresh praetorCloudRefresh(ConfigurableApplicationContext context, RefreshScope scope) {
            return new CloudRefresh(context, scope);
        }
    }
}
