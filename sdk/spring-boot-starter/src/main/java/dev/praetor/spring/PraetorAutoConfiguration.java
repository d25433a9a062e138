package dev.praetor.spring;

import static org.springframework.util.StringUtils.hasText;

import dev.praetor.client.Metrics;
import dev.praetor.client.PraetorClient;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Path;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.restclient.RestClientCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.web.client.RestClient;

/** Declares the starter's beans. An application's own {@link PraetorClient} or {@link Metrics} bean takes precedence. */
@AutoConfiguration
@EnableConfigurationProperties({PraetorProperties.class, AddedProperties.class})
public final class PraetorAutoConfiguration {

    PraetorAutoConfiguration() {}

    @Bean
    static ConfigurationPropertiesBindHandlerAdvisor praetorAddedPropertyNames() {
        return AddedProperties.KnownNames::new;
    }

    @Bean
    static ConfigurationPropertiesBindHandlerAdvisor praetorUnrelatedVariables() {
        return UnrelatedVariables::new;
    }

    /** Exists even if Praetor is disabled, so that {@link Live} can always be injected. */
    @Bean
    LiveBindings praetorLiveBindings(ConfigurableApplicationContext context) {
        return new LiveBindings(context);
    }

    @Bean
    @Scope(ConfigurableBeanFactory.SCOPE_PROTOTYPE)
    @SuppressWarnings("unchecked") // Spring matches the type variable with the type that the injection point names.
    <T> Live<T> praetorLive(LiveBindings bindings, DependencyDescriptor injection) {
        return (Live<T>) bindings.live(
                injection.getResolvableType().as(Live.class).getGeneric().toClass());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(name = "praetor.enabled", matchIfMissing = true)
    static final class Connected {

        @Bean
        @ConditionalOnMissingBean
        PraetorClient praetorClient(PraetorProperties properties, ObjectProvider<Metrics> metrics) {
            PraetorClient.Builder builder = Clients.builder(properties);
            metrics.ifAvailable(builder::metrics);
            String directory = properties.lastKnown();
            return (hasText(directory) ? builder.lastKnown(Path.of(directory)) : builder).build();
        }

        @Bean
        ConfigReports praetorConfigReports(PraetorClient client) {
            return new ConfigReports(client);
        }

        @Bean
        ConfigRefresher praetorConfigRefresher(
                ConfigurableApplicationContext context,
                PraetorClient client,
                PraetorProperties properties,
                LiveBindings bindings,
                ConfigReports reports) {
            return new ConfigRefresher(context, client, properties, bindings, reports);
        }

        @Bean
        @ConditionalOnBooleanProperty(name = "praetor.service.register", matchIfMissing = true)
        Registrar praetorRegistrar(
                ConfigurableApplicationContext context,
                PraetorClient client,
                PraetorProperties properties,
                AddedProperties added,
                ConfigReports reports) {
            // Listeners run in the order of their creation, and the readiness group reads its state from this one.
            context.getBeanProvider(ApplicationAvailability.class).ifAvailable(created -> {});
            return new Registrar(context, client, properties.service(), added.service(), reports);
        }

        @Bean
        LoadBalancingInterceptor praetorLoadBalancingInterceptor(PraetorClient client, LiveBindings bindings) {
            return new LoadBalancingInterceptor(client, bindings);
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(RestClientCustomizer.class)
        @ConditionalOnMissingClass(Boot3.REST_CLIENT_CUSTOMIZER)
        @ConditionalOnBooleanProperty(name = "praetor.discovery.enabled", matchIfMissing = true)
        static final class WithRestClient {

            @Bean
            RestClientCustomizer praetorRestClientCustomizer(LoadBalancingInterceptor interceptor) {
                return builder -> builder.requestInterceptor(interceptor);
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(name = Boot3.REST_CLIENT_CUSTOMIZER)
        @ConditionalOnBooleanProperty(name = "praetor.discovery.enabled", matchIfMissing = true)
        static final class WithBoot3RestClient {

            @Bean
            static FactoryBean<?> praetorRestClientCustomizer(ObjectProvider<LoadBalancingInterceptor> interceptor) {
                return Boot3.implement(
                        Boot3.REST_CLIENT_CUSTOMIZER,
                        arguments -> ((RestClient.Builder) arguments[0]).requestInterceptor(interceptor.getObject()));
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(HealthIndicator.class)
        static final class WithHealth {

            @Bean
            @ConditionalOnEnabledHealthIndicator("praetor")
            @ConditionalOnMissingBean(name = "praetorHealthIndicator")
            HealthIndicator praetorHealthIndicator(PraetorClient client, ConfigRefresher refresher) {
                PraetorHealthIndicator indicator = new PraetorHealthIndicator(client, refresher);
                return () -> {
                    PraetorHealthIndicator.Report report = indicator.report();
                    return Health.status(report.status())
                            .withDetails(report.details())
                            .build();
                };
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(name = Boot3.HEALTH_INDICATOR)
        @ConditionalOnExpression("${management.health.praetor.enabled:${management.health.defaults.enabled:true}}")
        static final class WithBoot3Health {

            @Bean
            PraetorHealthIndicator praetorHealthReports(PraetorClient client, ConfigRefresher refresher) {
                return new PraetorHealthIndicator(client, refresher);
            }

            @Bean
            @ConditionalOnMissingBean(name = "praetorHealthIndicator")
            static FactoryBean<?> praetorHealthIndicator(ObjectProvider<PraetorHealthIndicator> indicator) {
                return Boot3.implement(Boot3.HEALTH_INDICATOR, arguments -> {
                    PraetorHealthIndicator.Report report = indicator.getObject().report();
                    Object health = Boot3.get(Boot3.type(Boot3.HEALTH_PACKAGE + "Health"), "status", report.status());
                    return Boot3.get(Boot3.get(health, "withDetails", report.details()), "build");
                });
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(MeterBinder.class)
        static final class WithMicrometer {

            @Bean
            @ConditionalOnMissingBean(Metrics.class)
            ClientMetrics praetorClientMetrics() {
                return new ClientMetrics();
            }

            @Bean
            ConfigMetrics praetorConfigMetrics(ConfigRefresher refresher) {
                return new ConfigMetrics(refresher);
            }
        }
    }
}
