package dev.praetor.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Ignores environment variables that match a property's name by accident. Spring reads {@code PRAETOR} or
 * {@code PRAETOR_CONFIG} as the value of a whole group of properties, and fails to convert it. In a file, a value for
 * {@code praetor.config} is a mistake and remains an error.
 */
final class UnrelatedVariables extends AbstractBindHandler {

    private static final ConfigurationPropertyName PRAETOR = ConfigurationPropertyName.of("praetor");
    private static final ConfigurationPropertyName PORT = PRAETOR.append("service.port");

    UnrelatedVariables(BindHandler parent) {
        super(parent);
    }

    /** Returns whether a value has the form of the {@code NAME_PORT} variable that Kubernetes sets for a Service. */
    static boolean isServiceLink(@Nullable Object value) {
        return value instanceof String text && text.matches("(tcp|udp|sctp)://.*");
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        Class<?> type = target.getType().toClass();
        // Spring Boot applies the first rule to its beans, but a plain Binder does not.
        boolean ignoreValue = AnnotatedElementUtils.hasAnnotation(type, ConfigurationProperties.class)
                || (PRAETOR.isParentOf(name) && type.isRecord() && isVariable(name, context));
        return super.onStart(
                name,
                ignoreValue ? target.withBindRestrictions(Bindable.BindRestriction.NO_DIRECT_PROPERTY) : target,
                context);
    }

    private static boolean isVariable(ConfigurationPropertyName name, BindContext context) {
        for (ConfigurationPropertySource source : context.getSources()) {
            if (source.getConfigurationProperty(name) != null) {
                return !new UnboundElementsSourceFilter().apply(source);
            }
        }
        return false;
    }

    /** Skips the link to a Service named {@code praetor-service}. {@link Registrar} looks up the real port. */
    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        ConfigurationProperty property = context.getConfigurationProperty();
        if (name.equals(PORT) && property != null && isServiceLink(property.getValue()) && isVariable(name, context)) {
            // Marks the name as bound, so that the same property in a file does not count as unknown.
            super.onSuccess(name, target, context, 0);
            return null;
        }
        return super.onFailure(name, target, context, error);
    }
}
