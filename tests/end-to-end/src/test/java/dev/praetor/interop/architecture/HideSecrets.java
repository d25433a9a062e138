package dev.praetor.interop.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.util.regex.Pattern;

/**
 * Requires a record that holds a secret to override {@code toString}, because the generated one prints all components.
 */
final class HideSecrets extends ArchCondition<JavaClass> {

    private static final Pattern SECRET = Pattern.compile("(?i).*(token|secret(id)?|password)");

    HideSecrets() {
        super("not show secrets as text");
    }

    @Override
    public void check(JavaClass item, ConditionEvents events) {
        boolean secret = item.getFields().stream()
                .anyMatch(field -> field.getRawType().isEquivalentTo(String.class)
                        && !field.getModifiers().contains(JavaModifier.STATIC)
                        && SECRET.matcher(field.getName()).matches());
        if (secret && hasGeneratedToString(item)) {
            events.add(SimpleConditionEvent.violated(
                    item, item.getName() + " holds a secret and has no toString that leaves it out"));
        }
    }

    private static boolean hasGeneratedToString(JavaClass item) {
        for (MethodModel method : parse(item).methods()) {
            if (method.methodName().equalsString("toString")
                    && method.methodTypeSymbol().parameterCount() == 0
                    && method.code()
                            .orElseThrow()
                            .elementStream()
                            .anyMatch(each -> each instanceof InvokeDynamicInstruction call
                                    && call.bootstrapMethod()
                                            .owner()
                                            .displayName()
                                            .equals("ObjectMethods"))) {
                return true;
            }
        }
        return false;
    }

    private static ClassModel parse(JavaClass item) {
        try (InputStream in = item.getSource().orElseThrow().getUri().toURL().openStream()) {
            return ClassFile.of().parse(in.readAllBytes());
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }
}
