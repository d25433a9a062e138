package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How systemd treats the agent's exit statuses, by the rules of systemd.service(5). */
final class ServiceUnitTest {

    @ParameterizedTest
    @CsvSource({"0, false, graceful leave", "1, true, join attempts exhausted", "3, true, fatal error or full heap"})
    void restartsAnAgentThatDidNotLeave(String status, boolean expected, String cause) throws IOException {
        assertThat(setting("Restart")).containsExactly("on-failure");
        boolean failed = !status.equals("0") && !setting("SuccessExitStatus").contains(status);
        assertThat(failed || setting("RestartForceExitStatus").contains(status))
                .as(cause)
                .isEqualTo(expected);
    }

    @Test
    void stoppingAServerIsNotAFailure() throws IOException {
        assertThat(setting("SuccessExitStatus")).containsExactly("1", "143", "SIGALRM");
    }

    /** By default systemd gives up after five starts in ten seconds. */
    @Test
    void restartsStayBelowTheRateLimit() throws IOException {
        assertThat(Integer.parseInt(setting("RestartSec").getFirst())).isGreaterThan(10 / 5);
    }

    private static List<String> setting(String name) throws IOException {
        return Files.readAllLines(Executable.root().resolve("packaging/packages/src/main/debian/praetor.service"))
                .stream()
                .filter(line -> line.startsWith(name + "="))
                .flatMap(line -> Stream.of(line.substring(name.length() + 1).split(" ", -1)))
                .toList();
    }
}
