package dev.praetor.interop.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.doctor.Problem;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails if {@code doctor} can report a problem that no test produces and clears. */
final class ScenarioCoverageTest {
    @Test
    void everyProblemHasAScenario() throws ClassNotFoundException {
        List<Problem> declared = Stream.of(
                        DoctorTest.class,
                        SingleServerDoctorTest.class,
                        SettingsDoctorTest.class,
                        ReplicaDoctorTest.class,
                        DiskDoctorTest.class,
                        FederationDoctorTest.class,
                        VerdictAgreementTest.class,
                        Class.forName("dev.praetor.interop.fault.OldCopyFaultTest"),
                        Class.forName("dev.praetor.interop.migration.DoctorWithConsulTest"))
                .flatMap(test -> Stream.of(test.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Test.class))
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(Cures.class)))
                .flatMap(cures -> Stream.of(cures.value()))
                .toList();

        assertThat(declared).hasSameElementsAs(EnumSet.allOf(Problem.class));
    }
}
