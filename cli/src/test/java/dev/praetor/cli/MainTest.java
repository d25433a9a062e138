package dev.praetor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.aws.AwsAccess;
import dev.praetor.agent.aws.AwsClients;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.process.Programs;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs in a new JVM, because the JDK reads its settings only once. */
@EnabledOnOs(OS.LINUX)
final class MainTest {

    @Test
    void choosesTheLaunchMechanismBeforeTheJdkReadsIt() throws IOException {
        assertThat(run(Child.class, "--add-opens=java.base/java.lang=ALL-UNNAMED"))
                .endsWith("VFORK");
    }

    @Test
    void firstLookupOfACommandIsNotCached(@TempDir Path directory) throws IOException {
        assertThat(run(Lookups.class, "-Djdk.net.hosts.file=" + directory.resolve("hosts")))
                .endsWith("127.0.0.2 127.0.0.3");
    }

    @Test
    void awsCredentialProvidersOfACommandTrustTheSystemsCas() throws IOException {
        assertThat(run(AwsProvider.class, "-Daws.disableEc2Metadata=true")).endsWith("SystemSocketFactory");
    }

    private static String run(Class<?> main, String option) throws IOException {
        return Programs.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                option,
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    }

    static final class Lookups {

        private Lookups() {}

        public static void main(String[] arguments) throws IOException {
            Main.configureJdk();
            for (String address : List.of("127.0.0.2", "127.0.0.3")) {
                Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), address + " web.test\n");
                System.out.print(" " + GoHosts.lookup("web.test")[0].getHostAddress());
            }
        }
    }

    /** Prints the socket factory with which the SDK would fetch container credentials. It fetches nothing. */
    static final class AwsProvider {

        private AwsProvider() {}

        public static void main(String[] arguments) throws IOException {
            Main.configureJdk();
            AwsClients.credentials(AwsAccess.ofKey("id", "secret", ""), "us-east-1");
            System.out.println(SSLSocketFactory.getDefault().getClass().getName());
        }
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
