package dev.praetor.bench;

import dev.praetor.bench.scenario.HeartbeatFleet;
import dev.praetor.bench.scenario.PeakThroughput;
import dev.praetor.bench.scenario.Production;
import dev.praetor.bench.sweep.Size;
import dev.praetor.bench.sweep.Sweep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The command line.
 *
 * @param multiplier the {@code raft_multiplier} of the availability scenarios; 0 for the default
 */
record Options(
        List<String> executables,
        Set<String> scenarios,
        int runs,
        int multiplier,
        PeakThroughput.Settings peak,
        Production.Settings production,
        HeartbeatFleet.Settings fleet,
        Sweep.Settings sweep) {

    static final String USAGE = """
        Usage: bench -scenarios=A,B [options] EXECUTABLE [EXECUTABLE]
          EXECUTABLE     a program that accepts Consul's agent flags
          -scenarios=A,B the scenarios to run; the part of a name before the slash selects a group
                           sweep/agent, sweep/ui, sweep/servers, sweep/datacenters, sweep/peering, sweep/proxies,
                           put-1, put-64, get-default, get-consistent,
                           production/small, production/large, production-clients, clients/start,
                           availability/plain, availability/init (only for Praetor),
                           propagation/changes, propagation/instances,
                           propagation-more/clients, propagation-more/datacenters,
                           start, commands, commands-https, fleet (only for Praetor),
                           migration/1mb, migration/100mb, migration/500mb or any other migration/Nmb
                           (with Praetor and then Consul as the executables)
          -runs=N        run each scenario N times, and report medians (default 1)
          -seconds=N     measurement time (default 5; production: 60; fleet: 20)
          -warmup=N      warm-up time in seconds (default 3 times -seconds; production: 60)
          -scale=F       factor for the amount of data in production and clients, for the samples in propagation,
                         and for the calls in sweep (default 1)
          -size=S        the data set of sweep: small or large (default small)
          -only=REGEX    run only the rows of sweep whose names match
          -rate=N        requests per second in production (default 600; production-clients: 200; clients: 50)
          -servers=N     number of servers in the put, get and migration scenarios (default 3)
          -multiplier=N  raft_multiplier in availability (default: the program's own)
          -agents=N      number of simulated agents without gossip in fleet (default 15000)
          -limit=N       seconds after which fleet gives up and prints the results so far (default 1200)\
        """;

    /** Returns the titles of the executables' columns. Two builds of one binary are numbered, to keep them apart. */
    List<String> names() {
        List<String> names = executables.stream()
                .map(executable -> executable.substring(executable.lastIndexOf('/') + 1))
                .toList();
        return names.size() == 2 && names.getFirst().equals(names.getLast())
                ? List.of(names.getFirst() + " (1)", names.getLast() + " (2)")
                : names;
    }

    /** Parses the arguments. Throws IllegalArgumentException if they are invalid. */
    static Options parse(List<String> arguments) {
        List<String> executables = new ArrayList<>();
        Map<String, String> values = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            if (!argument.startsWith("-")) {
                executables.add(argument);
            } else if (parts.length == 2 && USAGE.contains("\n  " + parts[0] + "=")) {
                values.put(parts[0], parts[1]);
            } else {
                throw new IllegalArgumentException("unknown option: " + argument);
            }
        }
        if (executables.isEmpty() || executables.size() > 2) {
            throw new IllegalArgumentException("expected one or two executables, got " + executables.size());
        }
        String scenarios = values.get("-scenarios");
        if (scenarios == null) {
            throw new IllegalArgumentException("-scenarios is required");
        }
        if (scenarios.contains("migration") && executables.size() != 2) {
            throw new IllegalArgumentException("migration requires two executables: Praetor, then Consul");
        }
        OptionalInt seconds = number(values, "-seconds", 1);
        OptionalInt warmUp = number(values, "-warmup", 0);
        double scale = Double.parseDouble(values.getOrDefault("-scale", "1"));
        return new Options(
                executables,
                Set.copyOf(List.of(scenarios.split(",", -1))),
                number(values, "-runs", 1).orElse(1),
                number(values, "-multiplier", 1).orElse(0),
                new PeakThroughput.Settings(
                        number(values, "-servers", 1).orElse(3),
                        Duration.ofSeconds(warmUp.orElse(3 * seconds.orElse(5))),
                        Duration.ofSeconds(seconds.orElse(5))),
                new Production.Settings(
                        Duration.ofSeconds(warmUp.orElse(60)),
                        Duration.ofSeconds(seconds.orElse(60)),
                        scale,
                        number(values, "-rate", 1)),
                new HeartbeatFleet.Settings(
                        number(values, "-agents", HeartbeatFleet.Settings.MIN_AGENTS)
                                .orElse(15_000),
                        Duration.ofSeconds(seconds.orElse(20)),
                        Duration.ofSeconds(number(values, "-limit", 1).orElse(1200))),
                new Sweep.Settings(
                        Size.named(values.getOrDefault("-size", "small")),
                        Pattern.compile(values.getOrDefault("-only", "")),
                        scale));
    }

    private static OptionalInt number(Map<String, String> values, String option, int minimum) {
        String value = values.get(option);
        if (value != null && Integer.parseInt(value) < minimum) {
            throw new IllegalArgumentException(option + " must be at least " + minimum);
        }
        return value == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value));
    }
}
