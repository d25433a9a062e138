package dev.praetor.interop.architecture;

import static dev.praetor.interop.architecture.CodeRules.anyMethod;
import static dev.praetor.interop.architecture.CodeRules.forbid;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import java.util.List;

/** Checks that a step of the request chain either treats all requests alike, or is a typed handler. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class RouterRulesTest {

    private static final List<String> ANY_CALL =
            List.of(Method.class.getName(), Object.class.getName(), Caller.class.getName());

    @ArchTest
    static final ArchRule routersDoNotRecoverTheTypeOfARequest = forbid(
            "test or cast the type of a request instead of adding a handler to a MethodRouter",
            anyMethod(RouterRulesTest::takesAnyCall)
                    .and(type ->
                            Bytecode.checksType(type, name -> name.matches("dev/praetor/model/.*(Request|Query)"))),
            Violation.class);

    private static boolean takesAnyCall(JavaCodeUnit code) {
        return code.getRawParameterTypes().stream()
                .map(JavaClass::getName)
                .toList()
                .equals(ANY_CALL);
    }

    static final class Violation {
        <Q> boolean call(Method<Q, ?> method, Q request, Caller caller) {
            return request instanceof ServiceSpecificRequest;
        }
    }
}
