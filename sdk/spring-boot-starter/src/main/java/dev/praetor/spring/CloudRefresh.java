package dev.praetor.spring;

import static dev.praetor.spring.InvalidConfigException.rejectOnFailure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;

/**
 * Recreates Spring Cloud's {@code @RefreshScope} beans and Gateway's routes. Thread-safe.
 *
 * <p>Spring Cloud does not tell its caller whether a refresh worked. It only discards the beans, so that the next
 * request fails to create them, and Gateway only logs an invalid route. So this class creates both itself.
 *
 * <p>It publishes no {@code RefreshEvent}, which would load all imports again and rebind every
 * {@code @ConfigurationProperties} bean. The starter has already updated those. Rebinding also does harm in Spring Cloud
 * 2026.0, which resets each bean first: Gateway's discovery locator loses its predicates, and one service receives all
 * requests.
 */
final class CloudRefresh implements Refresh, LiveProperties {

    private static final String ROUTE_LOCATOR = "routeDefinitionRouteLocator";
    private static final Duration ROUTE_TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> GATEWAY_PREFIXES =
            List.of("spring.cloud.gateway.server.webflux", "spring.cloud.gateway.server.webmvc");
    private static final List<String> GATEWAY_PROPERTIES = GATEWAY_PREFIXES.stream()
            .flatMap(prefix -> Stream.of(prefix + ".routes", prefix + ".default-filters"))
            .toList();

    private final ConfigurableApplicationContext context;
    private final RefreshScope scope;

    /** The properties that the latest refresh has applied. */
    private volatile Predicate<String> refreshed = name -> false;

    /** The beans that a refresh must be able to create. */
    private volatile List<String> required = List.of();

    CloudRefresh(ConfigurableApplicationContext context, RefreshScope scope) {
        this.context = context;
        this.scope = scope;
    }

    @Override
    public boolean reads(String prefix) {
        return GATEWAY_PREFIXES.contains(prefix);
    }

    /** A lazy bean may never have worked, for example outside a request. Its failure says nothing about a change. */
    @Override
    public void prepare() {
        required = scopedBeans().stream()
                .filter(bean ->
                        !context.getBeanFactory().getBeanDefinition(bean).isLazyInit() || canCreate(bean))
                .toList();
    }

    private List<String> scopedBeans() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(bean -> "refresh".equals(beans.getBeanDefinition(bean).getScope()))
                .toList();
    }

    private boolean canCreate(String bean) {
        try {
            context.getBean(bean);
            return true;
        } catch (BeansException failure) {
            return false;
        }
    }

    @Override
    public void run(Set<String> names) {
        refreshed = findRefreshed();
        try {
            // The rebinder ignores an event whose source is not the context.
            rejectOnFailure(
                    "A listener of EnvironmentChangeEvent",
                    () -> context.publishEvent(new EnvironmentChangeEvent(this, names)));
        } finally {
            rejectOnFailure("Spring Cloud's refresh", scope::refreshAll);
        }
        for (String bean : required) {
            rejectOnFailure("Creating the bean " + bean.replace("scopedTarget.", ""), () -> context.getBean(bean));
        }
        if (context.containsBean(ROUTE_LOCATOR)
                && names.stream().anyMatch(PropertyNames.of(GATEWAY_PROPERTIES)::includes)) {
            rejectOnFailure("Creating Gateway's routes", this::createReactiveRoutes);
        }
    }

    /** The servlet Gateway keeps its routes in a {@code @RefreshScope} bean instead. */
    private void createReactiveRoutes() {
        Object locator = context.getBean(ROUTE_LOCATOR);
        if (ReflectionUtils.invokeMethod(ClassUtils.getMethod(locator.getClass(), "getRoutes"), locator)
                instanceof Flux<?> routes) {
            routes.blockLast(ROUTE_TIMEOUT);
        }
    }

    @Override
    public boolean isLive(String name) {
        return refreshed.test(name);
    }

    private Predicate<String> findRefreshed() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        List<String> prefixes = new ArrayList<>(GATEWAY_PROPERTIES);
        for (String bean : scopedBeans()) {
            ConfigurationProperties bound = beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
            if (bound != null) {
                prefixes.add(bound.prefix());
            }
        }
        InjectedValues values = new InjectedValues(beans);
        PropertyNames bound = PropertyNames.of(prefixes);
        PropertyNames injected = values.ofRefreshScope();
        PropertyNames kept = values.ofSingletons();
        return name -> (bound.includes(name) || injected.includes(name)) && !kept.includes(name);
    }
}
