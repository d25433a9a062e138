package dev.praetor.interop.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;
import java.util.function.Predicate;

/** Builds rules that forbid a kind of code, each with an example that proves that the rule can fail. */
final class CodeRules {

    private CodeRules() {}

    /**
     * Returns a rule that only the exempt classes match a predicate.
     *
     * @param example a class that the rule must reject
     * @param exempt simple names, which include their nested classes, or patterns for the end of a qualified name
     */
    static ArchRule forbid(String description, Predicate<JavaClass> violates, Class<?> example, String... exempt) {
        ArchRule rule = noClasses()
                .that()
                .haveNameNotMatching(".*\\.(" + String.join("|", exempt) + ")(\\$.*)?")
                .should(ArchCondition.from(DescribedPredicate.describe(description, violates)));
        assertThat(rule.evaluate(new ClassFileImporter().importClasses(example)).hasViolation())
                .as("%s violates: %s", example.getSimpleName(), rule.getDescription())
                .isTrue();
        return rule;
    }

    /** Matches a class with such a method, constructor or initializer. A lambda is part of the code that declares it. */
    static Predicate<JavaClass> anyMethod(Predicate<JavaCodeUnit> matches) {
        return type -> type.getCodeUnits().stream().anyMatch(matches);
    }

    /** Matches code that calls or refers to a member of a type or its subtypes. A constructor's name is {@code <init>}. */
    static Predicate<JavaCodeUnit> uses(Class<?> owner, String... names) {
        Set<String> members = Set.of(names);
        return uses(access ->
                members.contains(access.getName()) && access.getTargetOwner().isAssignableTo(owner));
    }

    static Predicate<JavaCodeUnit> uses(Predicate<JavaAccess<?>> matches) {
        return code -> code.getAccessesFromSelf().stream().anyMatch(matches);
    }
}
