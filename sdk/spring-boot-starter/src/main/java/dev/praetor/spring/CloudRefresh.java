package dev.praetor.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.NestedExceptionUtils;

/**
 * Tells Spring Cloud about an applied change, which recreates the {@code @RefreshScope} beans and Gateway's routes.
 * Thread-safe.
 *
 * <p>A {@code RefreshEvent} would do that too, but it first loads all imports again. The environment is already up to
 * date, so this runs only the two steps that follow.
 */
final class CloudRefresh implements ApplicationListener<PayloadApplicationEvent<ConfigChangedEvent>>, LiveProperties {

    private static final Log LOG = LogFactory.getLog(CloudRefresh.class);
    private static final List<String> GATEWAY_PROPERTIES = Stream.of("", "server.webflux.", "server.webmvc.", "mvc.")
            .flatMap(variant -> Stream.of(variant + "routes", variant + "default-filters"))
            .map(name -> "spring.cloud.gateway." + name)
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
        refreshed = findRefreshed();
        try {
            try {
                context.publishEvent(
                        new EnvironmentChangeEvent(context, event.getPayload().names()));
            } finally {
                scope.refreshAll();
            }
        } catch (RuntimeException failure) {
            refreshed = name -> false;
            // The message may quote a value.
            LOG.warn("Spring Cloud failed to refresh its beans after a change to "
                    + event.getPayload().names() + " ("
                    + NestedExceptionUtils.getMostSpecificCause(failure)
                            .getClass()
                            .getName()
                    + "). Check these values.");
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
