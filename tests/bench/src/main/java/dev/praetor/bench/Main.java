package dev.praetor.bench;

import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.report.Runs;
import dev.praetor.bench.report.Table;
import dev.praetor.bench.scenario.Availability;
import dev.praetor.bench.scenario.ClientAgents;
import dev.praetor.bench.scenario.Commands;
import dev.praetor.bench.scenario.HeartbeatFleet;
import dev.praetor.bench.scenario.MigrationPause;
import dev.praetor.bench.scenario.PeakThroughput;
import dev.praetor.bench.scenario.Production;
import dev.praetor.bench.scenario.Propagation;
import dev.praetor.bench.scenario.Start;
import dev.praetor.bench.sweep.Sweep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Benchmarks one executable, or two side by side, and prints a table. See {@link Options#USAGE}. */
public final class Main {

    /** One run of a scenario, which returns an outcome for each executable. */
    interface Scenario {
        List<Outcome> measure(List<String> executables) throws IOException, InterruptedException;
    }

    /** A scenario that measures one executable at a time. */
    private interface SingleRun {
        Outcome measure(String executable) throws IOException, InterruptedException;
    }

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Options options;
        Map<String, Scenario> scenarios;
        try {
            options = Options.parse(List.of(arguments));
            scenarios = selected(options);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.println(Options.USAGE);
            System.exit(2);
            return;
        }
        Table table = new Table(options.names());
        List<String> failed = new ArrayList<>();
        for (Map.Entry<String, Scenario> scenario : scenarios.entrySet()) {
            failed.addAll(measureRuns(scenario.getKey(), scenario.getValue(), options, table));
        }
        table.print(System.out);
        if (!failed.isEmpty()) {
            System.err.println("FAILED: " + String.join(", ", failed));
            System.exit(1);
        }
    }

    /**
     * Returns the scenarios that the options select, by name or by group: the part of a name before the slash.
     *
     * @throws IllegalArgumentException if the options name an unknown scenario
     */
    static Map<String, Scenario> selected(Options options) {
        Map<String, Scenario> scenarios = all(options);
        Set<String> named = options.scenarios();
        for (String name : named) {
            if (scenarios.keySet().stream().noneMatch(each -> each.equals(name) || each.startsWith(name + "/"))) {
                throw new IllegalArgumentException("unknown scenario: " + name);
            }
        }
        scenarios.keySet().removeIf(each -> !named.contains(each) && !named.contains(each.replaceFirst("/.*", "")));
        return scenarios;
    }

    static Map<String, Scenario> all(Options options) {
        Map<String, Scenario> all = new LinkedHashMap<>();
        for (PeakThroughput each : PeakThroughput.values()) {
            all.put(each.label(), inTurn(executable -> each.measure(executable, options.peak())));
        }
        for (Production each : Production.values()) {
            all.put(each.label(), inTurn(executable -> each.measure(executable, options.production())));
        }
        all.put(ClientAgents.START, executables -> {
            try (ClientAgents clients = new ClientAgents(executables.getFirst(), options.production())) {
                return inTurn(clients::measureStart).measure(executables);
            }
        });
        for (Availability each : Availability.values()) {
            all.put(each.label(), inTurn(executable -> each.measure(executable, options.multiplier())));
        }
        for (Propagation each : Propagation.values()) {
            all.put(each.label(), inTurn(executable -> each.measure(executable, options.production())));
        }
        all.put(HeartbeatFleet.NAME, inTurn(executable -> HeartbeatFleet.measure(executable, options.fleet())));
        for (MigrationPause each : MigrationPause.selected(options.scenarios())) {
            all.put(
                    each.name(),
                    executables -> List.of(each.measure(
                            executables.getFirst(),
                            executables.getLast(),
                            options.peak().servers())));
        }
        all.put("start", inTurn(Start::measure));
        all.put("commands", executables -> Commands.measure(executables, false));
        all.put("commands-https", executables -> Commands.measure(executables, true));
        for (String table : Sweep.TABLES) {
            all.put("sweep/" + table, executables -> Sweep.measure(table, executables, options.sweep()));
        }
        return all;
    }

    /** Alternates between the subjects, so that drift in machine speed affects both equally. */
    private static Scenario inTurn(SingleRun scenario) {
        return executables -> {
            List<Outcome> outcomes = new ArrayList<>();
            for (String executable : executables) {
                System.err.println("  on " + executable);
                outcomes.add(scenario.measure(executable));
            }
            return outcomes;
        };
    }

    /** Returns the names of the runs that failed. */
    private static List<String> measureRuns(String name, Scenario scenario, Options options, Table table)
            throws InterruptedException {
        List<String> failed = new ArrayList<>();
        Map<String, Runs> results = new LinkedHashMap<>();
        for (int number = 1; number <= options.runs(); number++) {
            Table progress = new Table(options.names());
            String run = name + (options.runs() > 1 ? " (run " + number + ")" : "");
            System.err.println(run);
            List<Outcome> outcomes = List.of();
            try {
                outcomes = scenario.measure(options.executables());
            } catch (IOException failure) {
                System.err.println(run + " aborted: " + failure);
                failed.add(run);
            }
            for (int each = 0; each < outcomes.size(); each++) {
                String subject = options.names().get(each);
                Outcome outcome = outcomes.get(each);
                results.computeIfAbsent(subject, _ -> new Runs()).add(outcome.results());
                progress.add(subject, outcome.results());
                if (!outcome.passed()) {
                    failed.add(run + " on " + subject);
                }
            }
            if (options.runs() > 1) {
                progress.print(System.err);
            }
        }
        results.forEach((subject, runs) -> table.add(subject, runs.summary()));
        return failed;
    }
}
