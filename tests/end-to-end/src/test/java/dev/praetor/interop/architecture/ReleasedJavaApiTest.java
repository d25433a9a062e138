package dev.praetor.interop.architecture;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that programs that call the released Java API still compile and link. Only the library implements its interfaces. */
final class ReleasedJavaApiTest {

    @Test
    void releasedTypesAreStillPublic() {
        assertThat(ReleasedInterfaces.list("type").stream()
                        .filter(name -> publicType(name).isEmpty()))
                .as("released types that were removed or hidden")
                .isEmpty();
    }

    @Test
    void releasedMembersKeepTheirSignatures() {
        Set<String> current = releasedTypes()
                .flatMap(type -> members(type).map(member -> entry(type, member)))
                .collect(toSet());

        assertThat(ReleasedInterfaces.list("member").stream().filter(member -> !current.contains(member)))
                .as("released members that were removed, hidden or changed")
                .isEmpty();
    }

    @Test
    void releasedRecordsKeepTheirComponents() {
        assertThat(releasedTypes()
                        .filter(Class::isRecord)
                        .map(type -> listing(
                                type, Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName))))
                .as("record components; adding or reordering them breaks record patterns")
                .containsExactlyInAnyOrderElementsOf(ReleasedInterfaces.list("record"));
    }

    @Test
    void releasedEnumsKeepTheirConstants() {
        assertThat(releasedTypes()
                        .filter(Class::isEnum)
                        .map(type -> listing(
                                type, Arrays.stream(type.getEnumConstants()).map(each -> ((Enum<?>) each).name()))))
                .as("enum constants; adding one breaks exhaustive switches")
                .containsExactlyInAnyOrderElementsOf(ReleasedInterfaces.list("enum"));
    }

    private static String listing(Class<?> type, Stream<String> names) {
        return type.getName() + ": " + names.collect(joining(", "));
    }

    private static Stream<Class<?>> releasedTypes() {
        return ReleasedInterfaces.list("type").stream().flatMap(name -> publicType(name).stream());
    }

    private static Optional<Class<?>> publicType(String name) {
        try {
            Class<?> type = Class.forName(name, false, ReleasedJavaApiTest.class.getClassLoader());
            return Modifier.isPublic(type.getModifiers()) ? Optional.of(type) : Optional.empty();
        } catch (ClassNotFoundException removed) {
            return Optional.empty();
        }
    }

    /** Returns the public members, including inherited ones, and the protected members that the type declares. */
    private static Stream<Member> members(Class<?> type) {
        return Stream.<Member[]>of(
                        type.getMethods(),
                        type.getFields(),
                        type.getDeclaredConstructors(),
                        type.getDeclaredMethods(),
                        type.getDeclaredFields())
                .flatMap(Arrays::stream)
                .filter(member -> !member.isSynthetic())
                .filter(member -> (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
                .distinct();
    }

    /** Formats a member as {@code javap} does, without {@code public}, {@code final}, {@code abstract} and throws. */
    private static String entry(Class<?> type, Member member) {
        String modifiers = Modifier.toString(member.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC));
        String declaration = switch (member) {
            case Field field -> field.getGenericType().getTypeName() + " " + field.getName();
            case Method method ->
                typeParameters(method) + method.getGenericReturnType().getTypeName() + " " + signature(method);
            default -> typeParameters((Executable) member) + signature((Executable) member);
        };
        return type.getName() + ": " + (modifiers + " " + declaration).strip() + ";";
    }

    private static String signature(Executable executable) {
        String parameters = names(executable.getGenericParameterTypes(), ", ");
        return executable.getName() + "("
                + (executable.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")";
    }

    private static String typeParameters(Executable executable) {
        TypeVariable<?>[] variables = executable.getTypeParameters();
        return variables.length == 0
                ? ""
                : Arrays.stream(variables).map(ReleasedJavaApiTest::withBounds).collect(joining(", ", "<", "> "));
    }

    private static String withBounds(TypeVariable<?> variable) {
        String bounds = names(variable.getBounds(), " & ");
        return bounds.equals(Object.class.getName()) ? variable.getName() : variable.getName() + " extends " + bounds;
    }

    private static String names(Type[] types, String separator) {
        return Arrays.stream(types).map(Type::getTypeName).collect(joining(separator));
    }
}
