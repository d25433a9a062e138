package dev.praetor.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Lets Jasypt wrap new property sources, if the application uses it. Jasypt decrypts {@code ENC(...)} values in the
 * sources that it has wrapped at startup, and does not notice later ones.
 */
record SourceWrapper(ApplicationContext context) implements UnaryOperator<PropertySource<?>> {

    private static final String CONVERTER = "com.ulisesbocchio.jasyptspringboot.EncryptablePropertySourceConverter";

    @Override
    public PropertySource<?> apply(PropertySource<?> source) {
        if (!ClassUtils.isPresent(CONVERTER, context.getClassLoader())) {
            return source;
        }
        Class<?> type = ClassUtils.resolveClassName(CONVERTER, context.getClassLoader());
        Object converter = context.getBeanProvider(type).getIfUnique();
        if (converter == null) {
            return source;
        }
        Method wrap = ClassUtils.getMethod(type, "makeEncryptable", PropertySource.class);
        return (PropertySource<?>) Objects.requireNonNull(ReflectionUtils.invokeMethod(wrap, converter, source));
    }
}
