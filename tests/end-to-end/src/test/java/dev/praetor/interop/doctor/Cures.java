package dev.praetor.interop.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.doctor.Problem;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Declares the problems that a test produces and clears. The test fails unless {@link Doctor} saw all of them clear. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Cures.Verifier.class)
public @interface Cures {
    Problem[] value();

    /** Compares the declaration with the problems that cleared. The tests of one process run one at a time. */
    final class Verifier implements BeforeEachCallback, AfterEachCallback {
        private static final Set<Problem> CLEARED = ConcurrentHashMap.newKeySet();

        static void cleared(Problem problem) {
            CLEARED.add(problem);
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            CLEARED.clear();
        }

        @Override
        public void afterEach(ExtensionContext context) {
            if (context.getExecutionException().isEmpty()) {
                assertThat(CLEARED)
                        .contains(context.getRequiredTestMethod()
                                .getAnnotation(Cures.class)
                                .value());
            }
        }
    }
}
