package dev.praetor.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.MethodInvoker;
import org.springframework.util.ReflectionUtils;

/**
 * Lets a jar that is compiled against Spring Boot 4 run on 3.5.
 *
 * <p>Version 4 moved {@code RestClientCustomizer} and the health types to other packages, and kept their methods. So
 * they are reached by name: {@link #implement} creates a bean of such an interface, and {@link #call} calls a method.
 * {@link ImportPostProcessor} has the only other type that moved.
 *
 * <p>Version 4 also moved the {@code RestClient.Builder} bean to a module of its own. Applications rely on the starter
 * to bring that module, and a Maven dependency cannot be conditional, so it arrives on 3.5 too. There {@link Filter}
 * keeps it inactive.
 */
final class Boot3 {

    static final String REST_CLIENT_CUSTOMIZER = "org.springframework.boot.web.client.RestClientCustomizer";
    static final String HEALTH_PACKAGE = "org.springframework.boot.actuate.health.";
    static final String HEALTH_INDICATOR = HEALTH_PACKAGE + "HealthIndicator";

    private Boot3() {}

    static Class<?> type(String name) {
        return ClassUtils.resolveClassName(name, Boot3.class.getClassLoader());
    }

    /** Calls a method by its name. If the target is a class, the method is static. */
    static @Nullable Object call(Object target, String method, Object... arguments) {
        MethodInvoker invoker = new MethodInvoker();
        if (target instanceof Class<?> type) {
            invoker.setTargetClass(type);
        } else {
            invoker.setTargetObject(target);
        }
        invoker.setTargetMethod(method);
        invoker.setArguments(arguments);
        try {
            invoker.prepare();
            return invoker.invoke();
        } catch (InvocationTargetException failure) {
            ReflectionUtils.handleInvocationTargetException(failure);
            throw new IllegalStateException(failure);
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("This version of Spring Boot is not supported: " + missing, missing);
        }
    }

    /** Like {@link #call}, for a method that never returns null. */
    static Object get(Object target, String method, Object... arguments) {
        return Objects.requireNonNull(call(target, method, arguments));
    }

    /**
     * Returns a factory for a bean that implements an interface with one abstract method. Spring creates the factory
     * early to learn its type, so the {@code @Bean} method must be static and take only providers.
     */
    @SuppressWarnings("ReferenceEquality") // It implements equals.
    static FactoryBean<?> implement(String interfaceName, Function<Object[], @Nullable Object> body) {
        Class<?> type = type(interfaceName);
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                case "toString" -> "Praetor's " + type.getSimpleName();
                default -> body.apply(arguments);
            };
        };
        return new FactoryBean<Object>() {
            @Override
            public Object getObject() {
                return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
            }

            @Override
            public Class<?> getObjectType() {
                return type;
            }
        };
    }

    /** Skips the auto-configurations of {@code spring-boot-restclient} and its dependencies on Spring Boot 3.5. */
    static final class Filter implements AutoConfigurationImportFilter {

        private static final List<String> PACKAGES = List.of(
                "org.springframework.boot.restclient.autoconfigure.",
                "org.springframework.boot.http.client.autoconfigure.",
                "org.springframework.boot.http.converter.autoconfigure.");

        private final boolean active = BootVersion.isBefore4();

        @Override
        public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
            boolean[] matches = new boolean[classes.length];
            for (int index = 0; index < classes.length; index++) {
                String name = classes[index];
                matches[index] = !active || name == null || PACKAGES.stream().noneMatch(name::startsWith);
            }
            return matches;
        }
    }
}
