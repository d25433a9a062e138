package dev.praetor.interop.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Routine operations must not change what applications see. docs/internals/writing-tests.md lists the properties. */
@Tag("slow")
@Tag("soak")
final class OperationSequencesTest {

    private static final int GATE_SEEDS = 2;
    private static final int GATE_STEPS = 110;

    private static final int SEEDS = Integer.getInteger("praetor.operations.seeds", Seed.rounds(GATE_SEEDS, 4));
    private static final int STEPS = Integer.getInteger("praetor.operations.steps", Seed.rounds(GATE_STEPS, 500));
    private static final String OMIT = System.getProperty("praetor.operations.omit", "");
    private static final String REPLAY = System.getProperty("praetor.operations.replay", "");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static LongStream seeds() {
        return LongStream.range(0, REPLAY.isEmpty() ? SEEDS : 1).map(offset -> Seed.VALUE + offset);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void clusterAgreesWithTheModelAfterEveryStep(long seed) throws IOException {
        Prerequisites.assume(
                ExternalProgram.runToExit(
                                        Duration.ofMinutes(1), directory, Map.of(), List.of("unshare", "--uts", "true"))
                                .status()
                        == 0,
                "needs root on a machine that allows containers");
        List<Step> steps = REPLAY.isEmpty()
                ? Generator.sequence(seed, STEPS, kind -> !kind.toString().matches(OMIT))
                : Files.readAllLines(Path.of(REPLAY)).stream()
                        .filter(line -> !line.isBlank())
                        .map(Step::parse)
                        .toList();
        try (Applications applications = new Applications();
                Machines machines = new Machines(directory)) {
            machines.start(applications.exposedPorts());
            run(seed, steps, machines, applications);
        }
    }

    @Test
    void gateSeedsCoverEveryKindOfStepAndCanBeReplayed() {
        List<Step> steps = LongStream.rangeClosed(1, GATE_SEEDS)
                .boxed()
                .flatMap(seed -> Generator.sequence(seed, GATE_STEPS, _ -> true).stream())
                .toList();

        assertThat(steps).extracting(Step::kind).contains(Kind.values());
        assertThat(steps).map(step -> Step.parse(step.toString())).isEqualTo(steps);
    }

    private void run(long seed, List<Step> steps, Machines machines, Applications applications) throws IOException {
        Model model = new Model();
        Tokens tokens = new Tokens(machines);
        ChosenPorts ports = new ChosenPorts(applications.exposedPorts());
        Operator operator = new Operator(model, machines, applications, tokens);
        operator.prepare();
        List<String> performed = new ArrayList<>();
        try (Observations observations = new Observations(model, machines, tokens, ports)) {
            observations.awaitAgreement();
            for (Step step : steps) {
                performed.add(step.toString());
                long start = System.nanoTime();
                model.apply(step, operator::perform);
                ports.release(model);
                observations.verify(step);
                System.out.printf(
                        "seed %d, step %d, %d ms: %s%n",
                        seed, performed.size(), (System.nanoTime() - start) / 1_000_000, step);
            }
        } catch (AssertionError | RuntimeException failure) {
            Path file = Files.write(directory.resolve("steps.txt"), performed);
            throw new AssertionError(
                    """
                    Seed %d failed at step %d: %s
                    Repeat these steps with -Dpraetor.operations.replay=%s
                    %s\
                    """.formatted(seed, performed.size(), failure.getMessage(), file, String.join("\n", performed)),
                    failure);
        }
    }
}
