package dev.praetor.spring;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The {@code @Value} fields and parameters of the application's beans, at one point in time. */
final class InjectedValues {

    /** How long a bean keeps its value. */
    private enum Lifetime {
        APPLICATION,
        UNTIL_REFRESH,
        SHORT
    }

    private record Injection(String expression, TypeDescriptor type, Lifetime lifetime) {}

    private final ConfigurableListableBeanFactory beans;
    private final List<Injection> injections = new ArrayList<>();

    InjectedValues(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                scan(name);
            } catch (RuntimeException | LinkageError uninspectable) {
                // The class refers to an optional library that is missing.
            }
        }
    }

    private void scan(String name) {
        BeanDefinition definition = beans.getMergedBeanDefinition(name);
        Object singleton = beans.getSingleton(name);
        Lifetime other = singleton != null ? Lifetime.APPLICATION : Lifetime.SHORT;
        Lifetime lifetime = "refresh".equals(definition.getScope()) ? Lifetime.UNTIL_REFRESH : other;
        if (definition instanceof RootBeanDefinition root && root.getResolvedFactoryMethod() != null) {
            addParameters(root.getResolvedFactoryMethod(), lifetime);
        }
        // For a scoped proxy this is the class of its factory, so only the scoped bean itself is found.
        Class<?> found = singleton != null ? singleton.getClass() : beans.getType(name, false);
        if (found == null || found.getName().startsWith("org.springframework.")) {
            return;
        }
        Class<?> type = ClassUtils.getUserClass(found);
        ReflectionUtils.doWithFields(type, field -> {
            if (field.isAnnotationPresent(Value.class)) {
                add(new TypeDescriptor(field), lifetime);
            }
        });
        Stream.of(type.getDeclaredConstructors()).forEach(constructor -> addParameters(constructor, lifetime));
        ReflectionUtils.doWithMethods(
                type,
                method -> addParameters(method, lifetime),
                method -> !method.isAnnotationPresent(Bean.class) && isInjected(method));
    }

    /** Excludes handler methods, whose parameters are resolved for each request. */
    private static boolean isInjected(Method method) {
        return Stream.of(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getSimpleName())
                .anyMatch(List.of("Value", "Autowired", "Inject")::contains);
    }

    private void addParameters(Executable executable, Lifetime lifetime) {
        Value shared = executable.getAnnotation(Value.class);
        for (int i = 0; i < executable.getParameterCount(); i++) {
            MethodParameter parameter = MethodParameter.forExecutable(executable, i);
            if (parameter.hasParameterAnnotation(Value.class)) {
                add(new TypeDescriptor(parameter), lifetime);
            } else if (shared != null) {
                injections.add(new Injection(shared.value(), new TypeDescriptor(parameter), lifetime));
            }
        }
    }

    private void add(TypeDescriptor type, Lifetime lifetime) {
        Value value = type.getAnnotation(Value.class);
        if (value != null) {
            injections.add(new Injection(value.value(), type, lifetime));
        }
    }

    /** Returns the properties whose values beans keep, unless something refreshes them. */
    PropertyNames fixed() {
        return keptFor(Lifetime.APPLICATION, Lifetime.UNTIL_REFRESH);
    }

    /** Returns the properties whose values singletons keep. */
    PropertyNames ofSingletons() {
        return keptFor(Lifetime.APPLICATION);
    }

    /** Returns the properties whose values {@code @RefreshScope} beans keep. */
    PropertyNames ofRefreshScope() {
        return keptFor(Lifetime.UNTIL_REFRESH);
    }

    private PropertyNames keptFor(Lifetime... lifetimes) {
        return PropertyNames.ofPlaceholders(injections.stream()
                .filter(injection -> List.of(lifetimes).contains(injection.lifetime()))
                .map(Injection::expression));
    }

    /** @throws InvalidConfigException if the change removes a value that a bean needs, or gives it the wrong type */
    void validate(Change change) {
        for (Injection injection : injections) {
            PropertyNames used = PropertyNames.ofPlaceholders(Stream.of(injection.expression()));
            List<String> changed =
                    change.names().stream().filter(used::includes).toList();
            if (!changed.isEmpty() && !accepts(injection, change.after()) && accepts(injection, change.before())) {
                throw new InvalidConfigException(String.join(", ", changed) + " must be set to a valid "
                        + injection.type().getType().getSimpleName() + ", because a bean injects it with @Value.");
            }
        }
    }

    /** Converts only simple types and evaluates no expression, because either could have side effects. */
    private boolean accepts(Injection injection, Environment environment) {
        Class<?> type = injection.type().getType();
        try {
            String text = environment.resolveRequiredPlaceholders(injection.expression());
            if (!text.contains("#{") && PropertiesBinder.isSimple(type)) {
                beans.getTypeConverter().convertIfNecessary(text, type, injection.type());
            }
            return true;
        } catch (RuntimeException invalid) {
            return false;
        }
    }
}
