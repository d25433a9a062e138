package dev.praetor.testing;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Finds out whether a parameterized test's argument source provides a parameter.
 *
 * <p>In {@code test(String name, URI uri)} that depends on the number of arguments, and JUnit has no API for it that
 * works from 5.10 to 6. So this reads the invocation from two private fields and asks its resolvers. If the fields are
 * not accessible, only the first parameter counts as provided.
 */
final class TemplateArguments {

    private static final String PARAMETERIZED_TEST = "org.junit.jupiter.params.ParameterizedTest";

    private TemplateArguments() {}

    static boolean provides(ParameterContext parameter, ExtensionContext context) {
        Executable method = parameter.getDeclaringExecutable();
        if (!AnnotationSupport.isAnnotated(method, TestTemplate.class)) {
            return false;
        }
        TestTemplateInvocationContext invocation;
        try {
            invocation = (TestTemplateInvocationContext) read(read(context, "testDescriptor"), "invocationContext");
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            return parameter.getIndex() == 0
                    && Arrays.stream(method.getAnnotations())
                            .anyMatch(each -> each.annotationType().getName().equals(PARAMETERIZED_TEST));
        }
        return invocation.getAdditionalExtensions().stream()
                .anyMatch(each ->
                        each instanceof ParameterResolver resolver && resolver.supportsParameter(parameter, context));
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return Objects.requireNonNull(field.get(owner), name);
                }
            }
        }
        throw new NoSuchFieldException(name);
    }
}
