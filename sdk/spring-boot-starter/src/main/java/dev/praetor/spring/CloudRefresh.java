package dev.praetor.spring;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Tells Spring Cloud about an applied change, which recreates the {@code @RefreshScope} beans and Gateway's routes.
 * Thread-safe.
 *
 * <p>A {@code RefreshEvent} would do that too, but it first loads all imports again. The environment is already up to
 * date, so this runs only the two steps that follow.
 */
final class CloudRefresh implements ApplicationListener<PayloadApplicationEvent<ConfigChangedEvent>>, LiveProperties {

    private static final Log LOG = LogFactory.getLog(CloudRefresh.class);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:${}]+)");
    private static final List<String> GATEWAY_PROPERTIES = Stream.of("", "server.webflux.", "server.webmvc.", "mvc.")
            .flatMap(variant -> Stream.of(variant + "routes", variant + "default-filters"))
            .map(name -> "spring.cloud.gateway." + name)
            .toList();

    private final ConfigurableApplicationContext context;
    private final RefreshScope scope;
    private final Supplier<Readers> readers = SingletonSupplier.of(this::findReaders)::obtain;

    private volatile boolean failed;

    /** The properties and prefixes that are read again after a refresh, and those that singletons have read once. */
    private record Readers(List<String> refreshed, List<String> fixed) {}

    CloudRefresh(ConfigurableApplicationContext context, RefreshScope scope) {
        this.context = context;
        this.scope = scope;
    }

    @Override
    public void onApplicationEvent(PayloadApplicationEvent<ConfigChangedEvent> event) {
        try {
            try {
                context.publishEvent(
                        new EnvironmentChangeEvent(context, event.getPayload().names()));
            } finally {
                scope.refreshAll();
            }
            failed = false;
        } catch (RuntimeException failure) {
            failed = true;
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
        return !failed
                && covers(readers.get().refreshed(), name)
                && !covers(readers.get().fixed(), name);
    }

    private static boolean covers(List<String> prefixes, String property) {
        ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property, '.');
        return prefixes.stream()
                .map(prefix -> ConfigurationPropertyName.adapt(prefix, '.'))
                .anyMatch(prefix -> prefix.equals(name) || prefix.isAncestorOf(name));
    }

    private Readers findReaders() {
        Readers found = new Readers(new ArrayList<>(GATEWAY_PROPERTIES), new ArrayList<>());
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        for (String bean : beans.getBeanDefinitionNames()) {
            BeanDefinition definition = beans.getMergedBeanDefinition(bean);
            boolean refreshed = "refresh".equals(definition.getScope());
            // A scoped proxy has the type of its target, but reads nothing.
            if (definition.isAbstract() || beans.containsBeanDefinition("scopedTarget." + bean)) {
                continue;
            }
            if (refreshed) {
                ConfigurationProperties bound = beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
                if (bound != null) {
                    found.refreshed().add(bound.prefix());
                }
            }
            if (refreshed || definition.isSingleton()) {
                (refreshed ? found.refreshed() : found.fixed()).addAll(placeholders(bean, definition));
            }
        }
        return found;
    }

    /** Returns the properties in the {@code @Value} annotations of a bean. */
    private List<String> placeholders(String bean, BeanDefinition definition) {
        List<AnnotatedElement> elements = new ArrayList<>();
        if (definition instanceof RootBeanDefinition root && root.getResolvedFactoryMethod() != null) {
            elements.addAll(List.of(root.getResolvedFactoryMethod().getParameters()));
        }
        Class<?> type = context.getBeanFactory().getType(bean, false);
        if (type != null && !type.getName().startsWith("org.springframework.")) {
            Class<?> declared = ClassUtils.getUserClass(type);
            try {
                List<Executable> executables = new ArrayList<>(List.of(declared.getDeclaredConstructors()));
                ReflectionUtils.doWithMethods(declared, executables::add);
                ReflectionUtils.doWithFields(declared, elements::add);
                for (Executable executable : executables) {
                    // The parameters of a @Bean method belong to the bean that it creates.
                    if (!AnnotatedElementUtils.hasAnnotation(executable, Bean.class)) {
                        elements.add(executable);
                        elements.addAll(List.of(executable.getParameters()));
                    }
                }
            } catch (LinkageError | IllegalStateException optionalDependency) {
                // Spring cannot inject into a class whose signatures do not load either.
            }
        }
        return elements.stream()
                .flatMap(element -> Stream.ofNullable(element.getAnnotation(Value.class)))
                .flatMap(value -> PLACEHOLDER.matcher(value.value()).results())
                .map(match -> match.group(1))
                .toList();
    }
}
