package dev.praetor.interop.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.CommandLine;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.FindingCodec;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/**
 * Runs {@code doctor} and the commands that it suggests against one agent, in this process.
 *
 * @param environment the agent's address, and a token if it has ACLs
 */
public record Doctor(Map<String, String> environment) {
    private static final Pattern COMMAND = Pattern.compile(": praetor (.+?)(?=\\. |;|$)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\b(?:[A-Z]{4,6}|DATA_DIR)\\b");

    public ExternalProgram.Result run(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, UTF_8);
        int status = CommandLine.run(
                List.of(arguments), new Terminal(InputStream.nullInputStream(), stream, stream, environment));
        return new ExternalProgram.Result(List.of(arguments), status, output.toString(UTF_8));
    }

    /**
     * Runs a command as an error or a log line prints it.
     *
     * @param start the command's first words, because a message may suggest several commands
     * @param values replace placeholders such as {@code FILE}, in order
     */
    ExternalProgram.Result follow(String message, String start, Object... values) {
        return run(printed(message, start, values).split(" "));
    }

    /** Returns the arguments that {@link #follow} runs. */
    static String printed(String message, String start, Object... values) {
        Matcher printed = Pattern.compile("(?m)praetor (" + Pattern.quote(start) + ".*?)(?=[\"`\\\\;)]|\\. |\\.?$)")
                .matcher(message);
        assertThat(printed.find()).as("%s in %s", start, message).isTrue();
        String command = printed.group(1);
        for (Object value : values) {
            command = fill(command, value);
        }
        return command;
    }

    private static String fill(String command, Object value) {
        return PLACEHOLDER.matcher(command).replaceFirst(Matcher.quoteReplacement(value.toString()));
    }

    /** Repeats a command that has only printed its plan, with the flag that it asks for, and returns its output. */
    String confirm(ExternalProgram.Result plan) {
        assertThat(plan.assertSuccess()).contains("run this command again with -yes");
        List<String> command = new ArrayList<>(plan.command());
        command.add(
                (int) command.stream().takeWhile(word -> word.matches("\\w+")).count(), "-yes");
        return run(command.toArray(String[]::new)).assertSuccess();
    }

    /** Repeats a command that prepares a scenario until it succeeds, and returns its output. */
    public String prepare(String... arguments) {
        AtomicReference<String> output = new AtomicReference<>("");
        eventually(() -> output.set(run(arguments).assertSuccess()));
        return String.valueOf(output.get()).strip();
    }

    /** Repeats a command until it prints a text, with any exit code, and returns that output. */
    String awaitOutput(String text, String... arguments) {
        AtomicReference<String> output = new AtomicReference<>("");
        eventually(() -> {
            output.set(run(arguments).output());
            assertThat(output.get()).contains(text);
        });
        return String.valueOf(output.get());
    }

    /** Returns the report, after checking that the exit code matches its first entry. */
    public List<Finding> report() {
        ExternalProgram.Result result = run("doctor", "-format=json");
        assertThat(result.output()).startsWith("[");
        List<Finding> report = JsonReader.decodeWhole(
                result.output().getBytes(UTF_8), Codecs.list(FindingCodec.INSTANCE), JsonMode.LENIENT);
        assertThat(report).extracting(Finding::id).doesNotHaveDuplicates();
        assertThat(result.status()).isEqualTo(Finding.severity(report.getFirst().level()));
        return report;
    }

    /** Waits until {@code doctor} reports a problem, with a fix that contains the given text. */
    public Fix finds(Problem problem, String advice) {
        return finds(problem, advice, () -> {});
    }

    /** @param provoke runs before each attempt, for a problem that ends by itself */
    Fix finds(Problem problem, String advice, ThrowingRunnable provoke) {
        AtomicReference<List<Finding>> found = new AtomicReference<>(List.of());
        eventually(() -> {
            provoke.run();
            List<Finding> report = report();
            found.set(report.stream()
                    .filter(finding -> finding.knownProblems().contains(problem))
                    .toList());
            assertThat(found.get()).as("%s in %s", problem, report).hasSize(1);
            assertThat(found.get().getFirst().fix()).contains(advice);
        });
        return new Fix(this, problem, found.get().getFirst());
    }

    /** One step can include a JVM's start, failure detection and an election, so the default timeout is too short. */
    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion);
    }

    /** The advice for a problem, with the commands that have not run yet. Owned by the test thread. */
    public static final class Fix {
        private final Doctor doctor;
        private final Problem problem;
        private final Finding finding;
        private final Deque<String> commands = new ArrayDeque<>();

        private Fix(Doctor doctor, Problem problem, Finding finding) {
            this.doctor = doctor;
            this.problem = problem;
            this.finding = finding;
            COMMAND.matcher(finding.fix()).results().forEach(match -> commands.add(match.group(1)));
        }

        public String message() {
            return finding.message();
        }

        String advice() {
            return finding.fix();
        }

        /** Runs the next suggested command, which must succeed at the first attempt, and returns its output. */
        public String run(String... moreFlags) {
            return doctor.run(Stream.concat(Stream.of(commands.remove().split(" ")), Stream.of(moreFlags))
                            .toArray(String[]::new))
                    .assertSuccess()
                    .strip();
        }

        /** Like {@link #run}, for a command with a placeholder such as {@code FILE}. */
        public String runWith(Object value) {
            commands.push(fill(commands.remove(), value));
            return run();
        }

        /** Like {@link #runWith}, for a command that prints a plan and asks for {@code -yes}. */
        String confirmWith(Object value) {
            return doctor.confirm(doctor.run(fill(commands.remove(), value).split(" ")));
        }

        /** Drops the next command, if it is an alternative to the step that the test takes. */
        Fix skip() {
            commands.remove();
            return this;
        }

        /** Waits until the problem is gone. A leader must be known, because its loss would only hide the problem. */
        public void clears() {
            clearsOn(doctor);
        }

        /** Like {@link #clears}, if the fix has replaced the agent or its token. */
        public void clearsOn(Doctor other) {
            assertThat(commands).as("suggested commands that did not run").isEmpty();
            eventually(() -> assertThat(other.report())
                    .noneMatch(each -> each.knownProblems().contains(problem))
                    .anyMatch(each -> each.id().equals("leader") && each.level().equals("ok")));
            Cures.Verifier.cleared(problem);
        }
    }
}
