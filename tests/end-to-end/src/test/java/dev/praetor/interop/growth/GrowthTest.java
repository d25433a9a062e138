package dev.praetor.interop.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.growth.Scenarios.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Grows the lists, maps and names of every RPC request and config entry, alone and in pairs. A server with a small heap
 * must serve or reject each request, configure a proxy, and restart, while probes and heartbeats keep running.
 *
 * <p>By default it runs every list and map that a scenario sets, and the pairs in {@link #KNOWN}. The seed decides
 * only their order. {@code -Dpraetor.growth=core} runs {@link GrowthCase#core}, and {@code all} runs
 * every pair. {@code -Dpraetor.growth.only=REGEX} selects among those by name,
 * {@code -Dpraetor.growth.part=2/4} runs the second quarter of them, and
 * {@code -Dpraetor.growth.restart=N} restarts the server after every N cases.
 */
@Tag("slow")
@Tag("soak")
class GrowthTest {

    private static final long SEED = Seed.VALUE;
    private static final int RESTART_INTERVAL = Integer.getInteger("praetor.growth.restart", 200);

    /** Products that have exhausted the heap. */
    private static final List<String> KNOWN = List.of(
            "failover service-resolver.failover.*.targets and service-resolver.subsets x100",
            "routing service-router.routes and service-splitter.splits x100",
            "api-gateway api-gateway.listeners and http-route.hostnames x100",
            "api-gateway <route> and http-route.parents x100");

    private final Scenarios scenarios = new Scenarios();

    /** A new method or config entry kind fails here until an empty request is valid or it has a template. */
    @Test
    void requestsAreValidBeforeTheyGrow(@TempDir Path directory) throws GeneralSecurityException {
        List<String> unexpected = new ArrayList<>();
        try (SmallServer server = new SmallServer(directory);
                RunningChecks checks = new RunningChecks(server)) {
            CaseRunner runner = new CaseRunner(scenarios, server, checks);
            for (Scenario scenario : scenarios.all()) {
                Map<String, String> errors = runner.run(new GrowthCase(scenario, List.of(), 1));
                scenario.steps().stream()
                        .filter(step -> !step.error().isEmpty())
                        .forEach(step -> errors.compute(
                                step.call(),
                                (_, error) -> error != null && error.contains(step.error())
                                        ? null
                                        : "expected " + step.error() + ", got " + error));
                errors.forEach((call, error) -> unexpected.add(scenario.name() + ": " + call + ": " + error));
            }
        }
        assertThat(unexpected)
                .as("errors that growth/scenarios.txt does not list")
                .isEmpty();
    }

    @Test
    @Timeout(value = 7, unit = TimeUnit.DAYS) // For the full run. Every request has its own timeout.
    void grownRequestsAreServedOrRejected(@TempDir Path directory) throws IOException, GeneralSecurityException {
        List<GrowthCase> cases = select();
        System.out.printf("GrowthTest: %d cases, -Dpraetor.seed=%d%n", cases.size(), SEED);
        assertThat(cases).isNotEmpty();
        List<String> failures = new ArrayList<>();
        for (Iterator<GrowthCase> pending = cases.iterator(); pending.hasNext(); ) {
            try (SmallServer server = new SmallServer(Files.createTempDirectory(directory, "server"));
                    RunningChecks checks = new RunningChecks(server)) {
                runUntilFailure(server, checks, pending).ifPresent(failures::add);
            }
        }
        assertThat(failures).as("seed %d", SEED).isEmpty();
    }

    private Optional<String> runUntilFailure(SmallServer server, RunningChecks checks, Iterator<GrowthCase> pending)
            throws GeneralSecurityException {
        CaseRunner runner = new CaseRunner(scenarios, server, checks);
        for (int count = 1; pending.hasNext(); count++) {
            GrowthCase next = pending.next();
            try {
                long start = System.nanoTime();
                Map<String, String> errors = runner.run(next);
                System.out.printf(
                        "%6d ms %s: %.200s%n",
                        (System.nanoTime() - start) / 1_000_000,
                        next,
                        errors.isEmpty() ? "served" : shorten(errors.toString()));
                if (count % RESTART_INTERVAL == 0 || !pending.hasNext()) {
                    runner.restart();
                }
            } catch (RuntimeException | AssertionError e) {
                String failure = "FAILED %s: %.1000s; the log ends with: %s"
                        .formatted(next, shorten(e.toString()), shorten(server.endOfLog()));
                System.out.println(failure);
                return Optional.of(failure);
            }
        }
        return Optional.empty();
    }

    private static String shorten(String text) {
        return text.replaceAll("x{20,}", "...").replace('\n', ' ');
    }

    private List<GrowthCase> select() {
        String scope = System.getProperty("praetor.growth", "gate");
        assertThat(scope).isIn("gate", "core", "all");
        Predicate<String> only =
                Pattern.compile(System.getProperty("praetor.growth.only", "")).asPredicate();
        List<GrowthCase> cases = new ArrayList<>(
                switch (scope) {
                    case "all" ->
                        scenarios.all().stream().flatMap(GrowthCase::all).toList();
                    case "core" -> GrowthCase.core(scenarios.all());
                    default -> gateCases();
                });
        String[] part = System.getProperty("praetor.growth.part", "1/1").split("/", 2);
        cases.removeIf(each ->
                Math.floorMod(each.toString().hashCode(), Integer.parseInt(part[1])) + 1 != Integer.parseInt(part[0]));
        Collections.shuffle(cases, new Random(SEED));
        return cases.stream().filter(growth -> only.test(growth.toString())).toList();
    }

    private List<GrowthCase> gateCases() {
        List<GrowthCase> known = GrowthCase.core(scenarios.all()).stream()
                .filter(growth -> KNOWN.contains(growth.toString()))
                .toList();
        assertThat(known).hasSameSizeAs(KNOWN);
        return Stream.concat(GrowthCase.collections(scenarios.all()), known.stream())
                .toList();
    }
}
