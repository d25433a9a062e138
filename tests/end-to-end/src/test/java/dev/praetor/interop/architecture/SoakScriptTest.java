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
    void continuesAfterAFailureAndDoesNotForgetIt() throws IOException {
        createRepository();
        during("b", "exit 1");
        assertThat(soak("", 1)).containsExactly("a", "b", "c");
        String seed = shell("sort -u ../seeds").assertSuccess().strip();
        assertThat(seed).containsOnlyDigits();

        during("b", "test $PRAETOR_SEED = " + seed);
        shell("PRAETOR_SEED=" + seed + " .ci/soak b").assertSuccess();
        assertThat(soak("", 1)).as("the same commit has failed once").isEmpty();
        assertThat(shell("git status --porcelain").assertSuccess()).isEmpty();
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
    void startsANewCommitWithTheStageThatRanLongestAgo() throws IOException {
        createRepository();
        soak("", 0);
        assertThat(soak("a", 0)).containsExactly("a");

        shell("touch Main.java").assertSuccess();
        assertThat(soak("", 2)).as("with an uncommitted file").isEmpty();
        shell("commit").assertSuccess();
        assertThat(soak("", 0)).containsExactly("b", "c", "a");
    }

    @Test
    void givesConsulOnlyToTheStagesThatNeedIt() throws IOException {
        createRepository();
        shell("sed -i '/^b/s/$/ CONSUL_BINARY/' .ci/soak-stages && commit").assertSuccess();
        assertThat(soak("b", 1)).isEmpty();

        during("a", "test -z \"$CONSUL_BINARY\"");
        during("b", "test -x \"$CONSUL_BINARY\"");
        shell("CONSUL_BINARY=.ci/install .ci/soak a b").assertSuccess();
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
            mkdir -p $tests/fault
            touch $tests/fault/{A,B}Test.java $tests/CTest.java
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
            tests=tests/end-to-end/src/test/java/dev/praetor/interop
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
