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
        assertThat(shell("commit && git clone -q . ../clone && HOME=/nowhere ../clone/.ci/soak --status")
                        .assertSuccess())
                .containsPattern("\na .* passed\nb .* passed, after a failure at \\w+\nc .* passed\n");
        assertThat(shell("sort -u ../seeds").assertSuccess().lines()).hasSize(1);
        assertThat(soak("--new-seed", 0)).as("the most failures first").containsExactly("b", "a", "c");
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
    void onlyTheProductAndTheOwnTestsAndPagesOfAStageVoidItsResult() throws IOException {
        createRepository();
        soak("", 0);

        assertThat(voidedBy("SECURITY.md spec/cli.md docs/cited.md cli/src/test/MainTest.java"))
                .isEmpty();
        assertThat(voidedBy("docs/included.md")).containsExactly("b");
        assertThat(voidedBy("$tests/fault/ATest.java")).containsExactly("a", "b");
        assertThat(voidedBy("docs/run.md")).containsExactly("c");
        assertThat(voidedBy("build/site/run")).containsExactly("a");
        assertThat(voidedBy("docs/monitoring/alerts.yml")).containsExactly("a", "b", "c");

        shell("echo >>docs/run.md").assertSuccess();
        assertThat(soak("c", 2)).as("with an uncommitted page").isEmpty();
    }

    @Test
    void carriesOverOnlyPassesWhoseOwnTestsAreUnchanged() throws IOException {
        createRepository();
        soak("", 0);
        shell("touch cli/Main.java && echo >>docs/run.md && commit").assertSuccess();
        String carryOver = "--carry-over 'The fix changes only a command.'";
        soak(carryOver, 2);

        soak("a", 0);
        assertThat(soak(carryOver, 1)).isEmpty();
        assertThat(soak("", 0)).containsExactly("c");
        String before = shell("git rev-parse --short=12 HEAD~").assertSuccess().strip();
        assertThat(shell(".ci/soak --status").assertSuccess())
                .containsPattern("\nb +" + before + " .* passed, not repeated at \\w+: The fix changes only a command");
    }

    @Test
    void givesConsulOnlyToTheStagesThatNeedIt() throws IOException {
        createRepository();
        shell("sed -i '/^b/s/$/ CONSUL_BINARY/' .ci/soak-stages").assertSuccess();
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
        ExternalProgram.require("python3");
        Path ci = Files.createDirectories(directory.resolve("checkout/.ci"));
        for (String file : List.of("soak", "soak-inputs")) {
            Files.copy(Executable.root().resolve(".ci/" + file), ci.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.writeString(ci.resolve("soak-results"), "# No results.\n");
        Files.writeString(
                ci.resolve("soak-stages"), "a a fault/ATest#one +build/site/*\nb b fault/ATest#two,fault/*\nc c *\n");
        Files.writeString(ci.resolve("run"), """
            #!/bin/sh
            echo "$1" >>../ran
            echo "$PRAETOR_SEED" >>../seeds
            [ ! -f "../$1.sh" ] || . "../$1.sh"
            """);
        shell("""
            resources=interop/src/test/resources
            mkdir -p docs/monitoring spec cli/src/test build/site $tests/fault $resources/guest
            touch $tests/fault/ATest.java docs/{cited,included,run}.md build/site/run interop/pom.xml
            echo 'package dev.praetor.interop.fault; /** See "docs/cited.md". */ Guest guest;' >$tests/fault/BTest.java
            echo 'run("/guest/" + name);' >$tests/fault/Guest.java
            echo '<!-- include: docs/included.md -->' >$resources/guest/scenario.md
            echo 'ManualRun.selected("plain");' >$tests/CTest.java
            echo 'plain docs/run.md' >$resources/manual-runs.txt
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

    /** Commits a change to the files, and returns the stages that run again. */
    private List<String> voidedBy(String files) throws IOException {
        shell("echo | tee -a " + files + " && commit").assertSuccess();
        return soak("", 0);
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
            tests=interop/src/test/java/dev/praetor/interop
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
