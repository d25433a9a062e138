package dev.praetor.bench;

import dev.praetor.bench.load.Https;
import dev.praetor.bench.load.RequestRejectedException;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Table;
import dev.praetor.bench.scenario.ClientMemory;
import dev.praetor.bench.scenario.Commands;
import dev.praetor.bench.scenario.Load;
import dev.praetor.bench.scenario.Scenario;
import dev.praetor.bench.scenario.Scenarios;
import dev.praetor.bench.scenario.Start;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.Servers;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Benchmarks one executable or address, or two side by side, and prints a table. See {@link Options#USAGE}. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Options options;
        try {
            options = Options.parse(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.println(Options.USAGE);
            System.exit(2);
            return;
        }
        Table table =
                new Table(options.subjects().stream().map(Options.Subject::name).toList());
        if (options.servers() == 0) {
            measureBinaries(options, table);
        }
        // Alternate between the subjects for each scenario, so that drift in machine speed affects both equally.
        for (Scenario scenario : scenarios(options)) {
            if (options.wants(scenario.name())) {
                for (Options.Subject subject : options.subjects()) {
                    if (subject.remote() && (scenario.access() != Https.Access.NONE || scenario.guarded())) {
                        continue;
                    }
                    System.err.println(scenario.name() + " on " + subject.name());
                    table.add(subject.name(), run(scenario, subject, options));
                }
            }
        }
        Scenarios.comparisons().forEach(table::compare);
        table.print(System.out);
    }

    /** Runs the scenarios that need an executable and cannot use a running agent. */
    private static void measureBinaries(Options options, Table table) throws IOException, InterruptedException {
        List<Options.Subject> programs =
                options.subjects().stream().filter(subject -> !subject.remote()).toList();
        for (Options.Subject program : programs) {
            if (options.wants("start")) {
                table.add(program.name(), Start.measure(program.place(), options.durable()));
            }
            if (options.wants("client-memory")) {
                table.add(program.name(), ClientMemory.measure(program.place()));
            }
        }
        if (options.wants("commands")) {
            List<List<Measurement>> results = Commands.measure(
                    programs.stream().map(Options.Subject::place).toList());
            for (int each = 0; each < programs.size(); each++) {
                table.add(programs.get(each).name(), results.get(each));
            }
        }
    }

    private static List<Scenario> scenarios(Options options) {
        Load load = new Load(options.time(), options.warmUp(), options.watchers(), options.warmUpRounds());
        return options.servers() == 0
                ? Scenarios.all(load, options.durable())
                : Scenarios.ofServers(load, options.servers(), options.keys(), options.kills(), options.steady());
    }

    private static Target start(Options.Subject subject, Options options, Scenario scenario)
            throws IOException, InterruptedException {
        if (subject.remote()) {
            return new Target.Remote(subject.address());
        }
        if (scenario.usesMesh()) {
            return AgentProcess.startWithMesh(subject.place(), options.durable());
        }
        return options.servers() == 0
                ? AgentProcess.start(subject.place(), options.durable(), scenario.access(), scenario.guarded())
                : Servers.start(subject.place(), options.servers());
    }

    /** Runs a scenario on a fresh process, so that memory left over from one scenario does not affect the next. */
    private static List<Measurement> run(Scenario scenario, Options.Subject subject, Options options)
            throws IOException, InterruptedException {
        try (Target target = start(subject, options, scenario)) {
            List<Measurement> results = new ArrayList<>(scenario.run(target));
            if (target.process().isPresent()) {
                double megabytes = target.process().get().residentBytes() / 1e6;
                results.add(new Measurement(scenario.name() + ": resident memory after", "MB", megabytes));
            }
            return results;
        } catch (RequestRejectedException refused) {
            System.err.println(scenario.name() + " on " + subject.name() + ": " + refused.getMessage());
            return List.of(new Measurement(scenario.name(), "", Double.NaN).rejected(refused.status()));
        }
    }
}
