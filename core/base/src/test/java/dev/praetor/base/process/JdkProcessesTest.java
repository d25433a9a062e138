package dev.praetor.base.process;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs in a new JVM, because the JDK reads the setting only once. */
@EnabledOnOs(OS.LINUX)
final class JdkProcessesTest {

    @Test
    void startsAProgramWithoutForkingOrPrintingAWarning() throws IOException {
        assertThat(runChild("-Dunused=")).isEqualTo("started with VFORK");
    }

    @Test
    void keepsTheOperatorsMechanism() throws IOException {
        assertThat(runChild("-Djdk.lang.Process.launchMechanism=FORK")).isEqualTo("forking\nstarted with FORK");
    }

    private static String runChild(String option) throws IOException {
        return Programs.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                option,
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName()));
    }

    /** Prints to standard error, which shows that the stream works again. */
    static final class Child {

        private Child() {}

        public static void main(String[] arguments) throws Throwable {
            JdkProcesses.configure();
            reportForks();
            Programs.output(List.of("true"));
            System.err.println("started with " + System.getProperty("jdk.lang.Process.launchMechanism"));
        }

        /** Registers a handler that glibc calls before it copies the process, as {@code pthread_atfork} does. */
        @SuppressWarnings("restricted") // only the C library sees a fork
        private static void reportForks() throws Throwable {
            Linker linker = Linker.nativeLinker();
            Runnable report = () -> System.err.println("forking");
            MethodHandle run = MethodHandles.lookup().bind(report, "run", MethodType.methodType(void.class));
            MemorySegment handler = linker.upcallStub(run, FunctionDescriptor.ofVoid(), Arena.global());
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("__register_atfork"),
                            FunctionDescriptor.ofVoid(ADDRESS, ADDRESS, ADDRESS, ADDRESS))
                    .invokeExact(handler, NULL, NULL, NULL);
        }
    }
}
