package dev.praetor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.process.Programs;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs in a new JVM, because the JDK reads its settings only once. */
@EnabledOnOs(OS.LINUX)
final class MainTest {

    @Test
    void choosesTheLaunchMechanismBeforeTheJdkReadsIt() throws IOException {
        String output = Programs.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName()));
        assertThat(output).endsWith("VFORK");
    }

    /** Prints the mechanism in use. The system property would not show that it was set too late. */
    static final class Child {

        private Child() {}

        public static void main(String[] arguments) throws ReflectiveOperationException {
            Main.configureJdk();
            Field mechanism = Class.forName("java.lang.ProcessImpl").getDeclaredField("launchMechanism");
            mechanism.setAccessible(true);
            System.out.println(mechanism.get(null));
        }
    }
}
