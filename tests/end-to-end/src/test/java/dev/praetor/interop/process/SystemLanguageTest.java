package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the binary on a German system, where the C library translates its errors. */
@Tag("slow")
final class SystemLanguageTest {

    private static final String TRANSLATED = "Datei oder Verzeichnis nicht gefunden";

    @TempDir
    private static Path directory;

    @BeforeAll
    static void createLocale() {
        Prerequisites.requireInstalled(
                shell("localedef -i de_DE -f UTF-8 ./de_DE.UTF-8 && LANG=de_DE.UTF-8 cat missing")
                        .contains(TRANSLATED),
                "German (locales and libc-l10n)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=de_DE.UTF-8", "LC_ALL=de_DE.UTF-8", "LC_MESSAGES=de_DE.UTF-8", "LANGUAGE=de"})
    void systemErrorsStayEnglish(String variable) {
        assertThat(shell(variable + " \"$0\" members -http-addr=127.0.0.1:" + Ports.free()))
                .contains("connection refused");
        assertThat(shell(variable + " \"$0\" snapshot inspect /dev/null/file")).contains("not a directory");
    }

    @Test
    void childProcessKeepsTheLanguage() {
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev"))) {
            assertThat(shell("LC_ALL=de_DE.UTF-8 \"$0\" lock -http-addr=" + agent.url() + " job cat missing"))
                    .contains(TRANSLATED);
        }
    }

    private static String shell(String command) {
        Map<String, String> environment = Map.of(
                "LOCPATH", directory.toString(), "LANG", "C.UTF-8", "LANGUAGE", "", "LC_ALL", "", "LC_MESSAGES", "");
        return ExternalProgram.runToExit(
                        Duration.ofMinutes(2), directory, environment, List.of("sh", "-c", command, Executable.path()))
                .output();
    }
}
