package dev.praetor.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.NestedExceptionUtils;

/**
 * Tells Spring Cloud about an applied change, which recreates the {@code @RefreshScope} beans and Gateway's routes.
 * Thread-safe.
 *
 * <p>A {@code RefreshEvent} would do that too, but it first loads all imports again, and then rebinds every
 * {@code @ConfigurationProperties} bean. The starter has already updated the environment and the application's beans.
 * Rebinding also does harm in Spring Cloud 2026.0, which resets each bean first: Gateway's discovery locator loses
 * its predicates, and one service receives all requests. So this rebinds only the bean with Gateway's routes.
 */
final class CloudRefresh implements ApplicationListener<PayloadApplicationEvent<ConfigChangedEvent>>, LiveProperties {

    private static final Log LOG = LogFactory.getLog(CloudRefresh.class);
    private static final List<String> GATEWAY_PREFIXES =
            List.of("spring.cloud.gateway.server.webflux", "spring.cloud.gateway.server.webmvc");
    private static final List<String> GATEWAY_PROPERTIES = GATEWAY_PREFIXES.stream()
            .flatMap(prefix -> Stream.of(prefix + ".routes", prefix + ".default-filters"))
            .toList();

    private final ConfigurableApplicationContext context;
    private final RefreshScope scope;

    /** The properties that the latest refresh has applied. */
    private volatile Predicate<String> refreshed = name -> false;

    CloudRefresh(ConfigurableApplicationContext context, RefreshScope scope) {
        this.context = context;
        this.scope = scope;
    }

    @Override
    public void onApplicationEvent(PayloadApplicationEvent<ConfigChangedEvent> event) {
        Set<String> names = event.getPayload().names();
        refreshed = findRefreshed();
        try {
            try {
                if (names.stream().anyMatch(PropertyNames.of(GATEWAY_PROPERTIES)::includes)) {
                    context.getBeanProvider(ConfigurationPropertiesRebinder.class)
                            .ifAvailable(this::rebindGateway);
                }
                // The rebinder ignores an event whose source is not the context.
                context.publishEvent(new EnvironmentChangeEvent(this, names));
            } finally {
                scope.refreshAll();
            }
        } catch (RuntimeException failure) {
            refreshed = name -> false;
            // The message may quote a value.
            LOG.warn("Spring Cloud failed to refresh its beans after a change to "
                    + names + " ("
                    + NestedExceptionUtils.getMostSpecificCause(failure)
                            .getClass()
                            .getName()
                    + "). Check these values.");
        }
    }

    private void rebindGateway(ConfigurationPropertiesRebinder rebinder) {
        for (String bean : context.getBeanNamesForAnnotation(ConfigurationProperties.class)) {
            ConfigurationProperties bound = context.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
            if (bound != null && GATEWAY_PREFIXES.contains(bound.prefix())) {
                rebinder.rebind(bean);
            }
        }
    }

    @Override
    public boolean isLive(String name) {
        return refreshed.test(name);
    }

    private Predicate<String> findRefreshed() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        List<String> prefixes = new ArrayList<>(GATEWAY_PROPERTIES);
        for (String bean : beans.getBeanDefinitionNames()) {
            if ("refresh".equals(beans.getBeanDefinition(bean).getScope())) {
                ConfigurationProperties bound = beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
                if (bound != null) {
                    prefixes.add(bound.prefix());
                }
            }
        }
        InjectedValues values = new InjectedValues(beans);
        PropertyNames bound = PropertyNames.of(prefixes);
        PropertyNames injected = values.ofRefreshScope();
        PropertyNames kept = values.ofSingletons();
        return name -> (bound.includes(name) || injected.includes(name)) && !kept.includes(name);
    }
}
