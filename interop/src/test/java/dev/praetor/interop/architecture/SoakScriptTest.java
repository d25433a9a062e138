package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs {@code .ci/soak} in a small repository, whose {@code .ci/run} only logs its stage and seed. */
@EnabledOnOs(OS.LINUX)
final class SoakScriptTest {

    @TempDir
    private Path directory;

    @Test
    void continuesAfterAFailureAndRepeatsOnlyThatStageWithTheSameSeed() throws IOException {
        createRepository();
        during("b", "exit 1");
        assertThat(soak("", 1)).containsExactly("a", "b", "c");
        assertThat(soak("--status", 1)).isEmpty();

        during("b", "");
        assertThat(soak("", 0)).containsExactly("b");
        assertThat(shell(".ci/soak --status").assertSuccess()).containsPattern("\nb .* passed in attempt 2");
        assertThat(shell("sort -u ../seeds").assertSuccess().lines()).hasSize(1);
        assertThat(soak("--new-seed c", 0)).containsExactly("c");
    }

    @Test
    void resumesWithTheInterruptedStage() throws IOException {
        createRepository();
        during("b", "kill $SOAK_PID");
        assertThat(soak("", 130)).containsExactly("a", "b");

        during("b", "");
        assertThat(soak("", 0)).containsExactly("b", "c");
    }

    @Test
    void resultsSurviveOnlyChangesToTheManual() throws IOException {
        createRepository();
        soak("", 0);
        shell("mkdir -p bench && touch README.md bench/README.md docs/start/install.md && commit")
                .assertSuccess();
        soak("--status", 0);

        shell("touch docs/monitoring/alerts.yml").assertSuccess();
        assertThat(soak("", 2)).isEmpty();
        shell("commit").assertSuccess();
        soak("--status", 1);
        assertThat(soak("", 0)).containsExactly("a", "b", "c");
    }

    @Test
    void stopsIfTheCodeChangesOrDoesNotBuild() throws IOException {
        createRepository();
        during("a", "touch changed");
        assertThat(soak("", 2)).containsExactly("a");

        shell("rm changed").assertSuccess();
        during("a", "mkdir .ci/logs; echo 'ci: build        FAILED in 1 s' >.ci/logs/times; exit 1");
        assertThat(soak("", 2)).containsExactly("a");
    }

    @Test
    void patternSelectsTheClassesThatNoEarlierStageRuns() throws IOException {
        createRepository();

        assertThat(shell(".ci/soak --list | grep -o 'it.test=[^ ]*'")
                        .assertSuccess()
                        .lines())
                .containsExactly("it.test=ATest#one", "it.test=ATest#two,BTest", "it.test=CTest");
    }

    @Test
    void realStagesRunEveryMethodOfAClassThatTheySplit() throws IOException, ClassNotFoundException {
        Path ci = Executable.root().resolve(".ci");
        String commands =
                ExternalProgram.run(directory, Map.of(), ci.resolve("soak").toString(), "--list");
        List<MatchResult> split = Pattern.compile("([\\w/]+)#")
                .matcher(Files.readString(ci.resolve("soak-stages")))
                .results()
                .toList();

        assertThat(split).isNotEmpty();
        for (MatchResult name : split) {
            Class<?> type = Class.forName("dev.praetor.interop." + name.group(1).replace('/', '.'));
            for (Method method : type.getDeclaredMethods()) {
                if (AnnotationSupport.isAnnotated(method, Testable.class)) {
                    assertThat(commands).containsPattern(type.getSimpleName() + "#" + method.getName() + "\\b");
                }
            }
        }
    }

    private void createRepository() throws IOException {
        ExternalProgram.require("git");
        Path ci = Files.createDirectories(directory.resolve("checkout/.ci"));
        Files.copy(Executable.root().resolve(".ci/soak"), ci.resolve("soak"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(ci.resolve("soak-stages"), "a a fault/ATest#one\nb b fault/ATest#two,fault/*\nc c *\n");
        Files.writeString(ci.resolve("run"), """
            #!/bin/sh
            echo "$1" >>../ran
            echo "$PRAETOR_SEED" >>../seeds
            [ ! -f "../$1.sh" ] || . "../$1.sh"
            """);
        shell("""
            tests=interop/src/test/java/dev/praetor/interop
            mkdir -p docs/{monitoring,start} $tests/fault
            touch $tests/{fault/A,fault/B,C}Test.java
            touch .ci/install .ci/install-tool
            chmod +x .ci/*
            echo /.ci/logs >.gitignore
            git init -q
            commit
            """).assertSuccess();
    }

    private void during(String stage, String commands) throws IOException {
        Files.writeString(directory.resolve(stage + ".sh"), commands);
    }

    /** Returns the stages that ran. */
    private List<String> soak(String arguments, int expectedStatus) throws IOException {
        Path ran = Files.writeString(directory.resolve("ran"), "");
        ExternalProgram.Result result = shell("SOAK_PID=$$ exec .ci/soak " + arguments);
        assertThat(result.status()).as("%s", result).isEqualTo(expectedStatus);
        return Files.readAllLines(ran);
    }

    private ExternalProgram.Result shell(String commands) {
        String setup = """
            cd checkout
            commit() { git add -A && git -c user.name=Test -c user.email=test@example.com commit -qm Change; }
            """;
        return ExternalProgram.runToExit(
                Duration.ofMinutes(2),
                directory,
                Map.of(),
                List.of(
                        "env",
                        "-i",
                        "PATH=" + System.getenv("PATH"),
                        "HOME=" + directory,
                        "bash",
                        "-ec",
                        setup + commands));
    }
}
