package dev.praetor.bench;

import dev.praetor.bench.load.Https;
import dev.praetor.bench.load.RequestRejectedException;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.report.Runs;
import dev.praetor.bench.report.Table;
import dev.praetor.bench.scenario.Agentless;
import dev.praetor.bench.scenario.Availability;
import dev.praetor.bench.scenario.Churn;
import dev.praetor.bench.scenario.ClientAgents;
import dev.praetor.bench.scenario.ClientMemory;
import dev.praetor.bench.scenario.Commands;
import dev.praetor.bench.scenario.DirectorySync;
import dev.praetor.bench.scenario.EtcdWrites;
import dev.praetor.bench.scenario.GossipPool;
import dev.praetor.bench.scenario.HeartbeatFleet;
import dev.praetor.bench.scenario.LargeService;
import dev.praetor.bench.scenario.Load;
import dev.praetor.bench.scenario.MigrationPause;
import dev.praetor.bench.scenario.MirrorDelay;
import dev.praetor.bench.scenario.Production;
import dev.praetor.bench.scenario.Propagation;
import dev.praetor.bench.scenario.Scenario;
import dev.praetor.bench.scenario.Scenarios;
import dev.praetor.bench.scenario.Start;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.Servers;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
        Table table = emptyTable(options);
        List<String> failed = measureClusters(options, table);
        failed.addAll(measureClients(options, table));
        failed.addAll(measureMigration(options, table));
        if (options.servers() == 0) {
            measureBinaries(options, table);
        }
        // Alternate between the subjects for each scenario, so that drift in machine speed affects both equally.
        for (Scenario scenario : scenarios(options)) {
            if (options.isSelected(scenario.name())) {
                for (Options.Subject subject : options.subjects()) {
                    if (subject.remote() && (scenario.access() != Https.Access.NONE || scenario.aclsEnabled())) {
                        continue;
                    }
                    System.err.println(scenario.name() + " on " + subject.name());
                    if (scenario.needsRehearsal() && !subject.remote()) {
                        run(scenario, subject, options);
                    }
                    table.add(subject.name(), run(scenario, subject, options));
                }
            }
        }
        Scenarios.comparisons().forEach(table::compare);
        table.print(System.out);
        EtcdWrites etcd = options.etcd();
        if (etcd != null) {
            String subject = options.subjects().getFirst().name();
            etcd.compare(subject, table.results(subject), options.servers(), load(options))
                    .print(System.out);
        }
        if (!failed.isEmpty()) {
            System.err.println("FAILED: " + String.join(", ", failed));
            System.exit(1);
        }
    }

    /** A scenario that starts its own cluster. */
    private interface ClusterRun {
        Outcome measure(String executable) throws IOException, InterruptedException;
    }

    /** Returns the names of the runs that failed. */
    private static List<String> measureClusters(Options options, Table table) throws IOException, InterruptedException {
        Map<String, ClusterRun> scenarios = new LinkedHashMap<>();
        for (Production each : Production.values()) {
            scenarios.put(each.label(), executable -> each.measure(executable, options.production()));
        }
        scenarios.put(
                Churn.NAME,
                executable -> Churn.measure(executable, options.production().endurance()));
        for (Availability each : Availability.values()) {
            scenarios.put(each.label(), executable -> each.measure(executable, options.multiplier()));
        }
        for (Propagation each : Propagation.values()) {
            scenarios.put(each.label(), executable -> each.measure(executable, options.production()));
        }
        scenarios.put(HeartbeatFleet.NAME, executable -> HeartbeatFleet.measure(executable, options.fleet()));
        LargeService.ALL.forEach(each -> scenarios.put(each.name(), each::measure));
        List<String> failed = new ArrayList<>();
        for (Map.Entry<String, ClusterRun> scenario : scenarios.entrySet()) {
            if (options.isSelected(scenario.getKey())) {
                failed.addAll(measureRuns(scenario.getKey(), inTurn(scenario.getValue()), options, table));
            }
        }
        return failed;
    }

    /** Returns the names of the runs that failed. */
    private static List<String> measureClients(Options options, Table table) throws IOException, InterruptedException {
        List<String> failed = new ArrayList<>();
        List<String> names = Stream.of(ClientAgents.START, ClientAgents.WARM, ClientAgents.PEAK, ClientAgents.ENDURANCE)
                .filter(options::isSelected)
                .toList();
        if (names.isEmpty() || options.executables().isEmpty()) {
            return failed;
        }
        try (ClientAgents clients =
                new ClientAgents(options.executables().getFirst().location(), options.production())) {
            for (String name : names) {
                Round round = switch (name) {
                    case ClientAgents.START -> inTurn(clients::measureStart);
                    case ClientAgents.WARM -> clients::measureWarm;
                    case ClientAgents.PEAK -> inTurn(executable -> clients.measurePeak(executable, load(options)));
                    default -> clients::measureEndurance;
                };
                failed.addAll(measureRuns(name, round, options, table));
            }
        }
        return failed;
    }

    /** One run of a scenario on each executable. */
    private interface Round {
        List<Outcome> measure(List<String> executables) throws IOException, InterruptedException;
    }

    /** Alternates between the subjects, so that drift in machine speed affects both equally. */
    private static Round inTurn(ClusterRun scenario) {
        return executables -> {
            List<Outcome> outcomes = new ArrayList<>();
            for (String executable : executables) {
                System.err.println("  on " + executable);
                outcomes.add(scenario.measure(executable));
            }
            return outcomes;
        };
    }

    private static List<String> measureRuns(String name, Round round, Options options, Table table)
            throws IOException, InterruptedException {
        List<String> failed = new ArrayList<>();
        Map<String, Runs> results = new LinkedHashMap<>();
        int count = options.production().runs();
        for (int number = 1; number <= count; number++) {
            Table progress = emptyTable(options);
            String run = name + (count > 1 ? " (run " + number + ")" : "");
            System.err.println(run);
            Iterator<Outcome> outcomes = round.measure(options.executables().stream()
                            .map(Options.Subject::location)
                            .toList())
                    .iterator();
            for (Options.Subject subject : options.executables()) {
                Outcome outcome = outcomes.next();
                results.computeIfAbsent(subject.name(), _ -> new Runs()).add(outcome.results());
                progress.add(subject.name(), outcome.results());
                if (!outcome.passed()) {
                    failed.add(run + " on " + subject.name());
                }
            }
            if (count > 1) {
                progress.print(System.err);
            }
        }
        results.forEach((subject, runs) -> table.add(subject, runs.summary()));
        return failed;
    }

    private static Table emptyTable(Options options) {
        return new Table(options.subjects().stream().map(Options.Subject::name).toList());
    }

    /** Returns the names of the runs that failed. */
    private static List<String> measureMigration(Options options, Table table) throws InterruptedException {
        List<String> failed = new ArrayList<>();
        Options.Subject praetor = options.subjects().getFirst();
        for (MigrationPause scenario : MigrationPause.selected(options.scenarios())) {
            System.err.println(scenario.name());
            try {
                table.add(
                        praetor.name(),
                        scenario.measure(
                                praetor.location(),
                                options.subjects().getLast().location(),
                                options.servers() == 0 ? 3 : options.servers()));
            } catch (IOException failure) {
                System.err.println(scenario.name() + ": " + failure.getMessage());
                failed.add(scenario.name());
            }
        }
        return failed;
    }

    /** Runs the scenarios that need an executable and cannot use a running agent. */
    private static void measureBinaries(Options options, Table table) throws IOException, InterruptedException {
        List<Options.Subject> executables = options.executables();
        for (Options.Subject executable : executables) {
            if (options.isSelected("start")) {
                table.add(executable.name(), Start.measure(executable.location(), options.durable()));
            }
            if (options.isSelected("start-limited") && options.cgroup() != null) {
                table.add(executable.name(), Start.measureLimited(executable.location(), options.cgroup()));
            }
            if (options.isSelected("client-memory")) {
                table.add(executable.name(), ClientMemory.measure(executable.location()));
            }
            if (options.isSelected(DirectorySync.NAME)) {
                table.add(executable.name(), DirectorySync.measure(executable.location()));
            }
            if (options.isSelected(MirrorDelay.NAME)) {
                table.add(executable.name(), MirrorDelay.measure(executable.location()));
            }
            if (options.isSelected(Agentless.NAME)) {
                Agentless agentless =
                        new Agentless(load(options), options.production().scale());
                table.add(executable.name(), agentless.measure(executable.location()));
            }
            for (int members : GossipPool.SIZES) {
                if (options.isSelected(GossipPool.name(members))) {
                    table.add(executable.name(), GossipPool.measure(executable.location(), members, options.time()));
                }
            }
        }
        for (boolean https : List.of(false, true)) {
            if (!options.isSelected(https ? "commands-https" : "commands")) {
                continue;
            }
            List<List<Measurement>> results = Commands.measure(
                    executables.stream().map(Options.Subject::location).toList(), https);
            for (int each = 0; each < executables.size(); each++) {
                table.add(executables.get(each).name(), results.get(each));
            }
        }
    }

    private static Load load(Options options) {
        return new Load(options.time(), options.warmUp(), options.watchers(), options.warmUpRounds());
    }

    private static List<Scenario> scenarios(Options options) {
        Load load = load(options);
        return options.servers() == 0
                ? Scenarios.all(load, options.durable())
                : Scenarios.ofServers(load, options.servers(), options.keys(), options.kills(), options.steady());
    }

    private static Target start(Options.Subject subject, Options options, Scenario scenario)
            throws IOException, InterruptedException {
        if (subject.remote()) {
            return new Target.Remote(subject.address());
        }
        if (options.servers() > 0) {
            List<String> hcl = scenario.recordsHistory() ? List.of() : List.of("history { enabled = false }");
            return Servers.start(
                    subject.location(),
                    new Servers.Settings(options.servers(), 0, scenario.encryptsRpc(), false, hcl, null));
        }
        if (scenario.isAudited()) {
            return AgentProcess.startWithAudit(subject.location(), options.durable());
        }
        if (!scenario.recordsHistory()) {
            return AgentProcess.startWithoutHistory(subject.location(), options.durable());
        }
        if (scenario.usesPeering()) {
            return AgentProcess.startWithPeering(subject.location(), options.durable());
        }
        if (scenario.usesMesh()) {
            return AgentProcess.startWithMesh(subject.location(), options.durable());
        }
        return AgentProcess.start(subject.location(), options.durable(), scenario.access(), scenario.aclsEnabled());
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
            return List.copyOf(results);
        } catch (RequestRejectedException rejected) {
            System.err.println(scenario.name() + " on " + subject.name() + ": " + rejected.getMessage());
            return List.of(new Measurement(scenario.name(), "", Double.NaN).rejected(rejected.status()));
        }
    }
}
