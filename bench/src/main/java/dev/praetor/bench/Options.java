package dev.praetor.bench;

import dev.praetor.bench.scenario.Churn;
import dev.praetor.bench.scenario.DirectorySync;
import dev.praetor.bench.scenario.EtcdWrites;
import dev.praetor.bench.scenario.HeartbeatFleet;
import dev.praetor.bench.scenario.MirrorDelay;
import dev.praetor.bench.scenario.Production;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options.
 *
 * @param subjects one or two executables or addresses
 * @param scenarios the scenarios to run; empty means all
 * @param time the measurement time of each closed loop
 * @param warmUp the warm-up time of each closed loop
 * @param warmUpRounds the number of unmeasured writes that wake all watchers first
 * @param servers the number of durable servers in the cluster; 0 for a single agent
 * @param keys the number of keys to save and restore
 * @param kills the number of times to kill the leader
 * @param steady the duration of the fault-free load
 * @param etcd the etcd executables to compare writes with, if any
 * @param multiplier the {@code raft_multiplier} of the availability scenarios; 0 for the default
 * @param cgroup the parent cgroup for CPU limits, if any
 */
record Options(
        List<Subject> subjects,
        Set<String> scenarios,
        Duration time,
        Duration warmUp,
        int watchers,
        int warmUpRounds,
        boolean durable,
        int servers,
        int keys,
        int kills,
        Duration steady,
        @Nullable EtcdWrites etcd,
        Production.Settings production,
        HeartbeatFleet.Settings fleet,
        int multiplier,
        @Nullable Path cgroup) {

    static final String USAGE = """
        Usage: bench [options] SUBJECT [SUBJECT]
          SUBJECT        an executable that accepts Consul's agent flags, or the host:port of a running agent
          -scenarios=A,B run only these scenarios (default all)
                         production load, only if named: production for both production/small and production/large,
                           production-dns, production-clients, production-endurance, production-replicas
                         client agents of one server, only if named: clients for both clients/start and
                           clients/warm, clients-peak, clients-endurance
                         leaks, only if named, and only for Praetor: churn (a verdict needs -endurance=4200 or more)
                         server failures, only if named: availability/plain, availability/init (only for Praetor)
                         the delay of a change, only if named: propagation/changes, propagation/instances,
                           propagation-cpu/watchers, propagation-cpu/idle, propagation-more/datacenters,
                           propagation-more/clients (it needs bench/target/lib/* on the class path)
                         watchers of a large service, only if named: large-service/local-1000,
                         large-service/local-10000, large-service/remote-1000, large-service/remote-10000
                         takeover, only if named, with Praetor and then Consul as the subjects: migration for all of
                           migration/1mb, migration/100mb and migration/500mb, or any other migration/Nmb
                         any subject: kv-get, kv-put, kv-list-1000, health-service-10, dns-srv-3, dnsperf-srv-3,
                           dns-a-3, dns-query-a-3, key-watchers, flap-100-instances, flap-100-instances-early, checks-200,
                           events-1000-instances (run it with -watchers=10000)
                         executables only: start, start-limited (only if named), commands, commands-https,
                           kv-sync (only if named), client-memory, streams-2000, dc-kv-get,
                           dc-kv-get-consistent, dc-health-service-10, dc-health-service-10-consistent, dc-copying,
                           acl-kv-get, acl-health-service-10, acl-watchers-1, acl-watchers-50, acl-tokens,
                           audit-kv-get, backup-put, kv-put-no-history, history-1m,
                           mesh-60, mesh-300, peering-50, gateway-routes-50,
                           mesh-3000, peering-1000, gateway-routes-1000 (these three run only if named),
                           agentless (only if named, and only for Praetor),
                           fleet (the same; it needs bench/target/lib/* on the class path),
                           gossip-600, gossip-2000 (only if named; the first needs Go, the second 8 GB),
                           https-new, https-new-early, https-new-certificates, https-new-certificates-early,
                           https-kept (the subject generates the certificates)
                         expensive requests: costly for all of them, or costly/key-path, costly/filter,
                           costly/unfinished-bodies, costly/registration, costly/unseen-names, costly/regexp-groups,
                           costly/template-expansion, costly/body-elements, costly/transaction-trees,
                           costly/intention-names, costly/cache-keys, costly/unknown-tokens, costly/policy-versions,
                           costly/explain-segment, costly/stream-names
          -seconds=N     measurement time of each loop, in seconds (default 5; production: 60; fleet: 20)
          -warmup=N      warm-up time of each loop for both subjects, in seconds (default 3 times -seconds;
                         production: 60); a JIT-compiled subject reaches full speed after 10 to 20 seconds of load
          -endurance=N   duration of the endurance scenarios and churn, in seconds (default 600)
          -scale=F       factor for the amount of data in the agentless, clients and production scenarios,
                         and for the number of samples in propagation (default 1)
          -rate=N        requests per second in the production scenarios (default 600; production-clients: 200),
                         and for each agent in clients and clients-endurance (default 50)
          -runs=N        run the production, propagation, clients, availability and fleet scenarios N times on each
                         subject, and report medians (default 1)
          -multiplier=N  raft_multiplier in the availability scenarios (default: the subject's own)
          -agents=N      number of simulated agents without gossip in fleet (default 15000)
          -limit=N       seconds after which fleet gives up and prints the results so far (default 1200)
          -cgroup=DIR    a writable cgroup with the cpu controller, in which start-limited creates its own
          -watchers=N    number of blocking queries on one key (default 4000)
          -rounds=N      number of unmeasured writes that wake all watchers first (default 40)
          -durable       run one bootstrapped server with a data directory instead of -dev
          -servers=N     run a cluster of N durable servers with the cluster scenarios: cold-put, cold-put-10s,
                         put-1, put-64, put-256, get-default, get-stale, get-consistent, many-keys,
                         put-64-no-history (only if named, and only for Praetor); if N > 1, also
                         put-64-follower, get-default-follower, get-stale-follower, get-consistent-follower,
                         leader-kill, paused, steady
          -etcd=S,C      also run put-1 and put-64 on etcd; S is its executable, and C is built from bench/etcdload
          -keys=N        number of keys in many-keys (default 1000000)
          -kills=N       number of kills in leader-kill (default 10)
          -steady=N      duration of steady, in seconds (default 300)\
        """;

    private static final Duration PRODUCTION_TIME = Duration.ofMinutes(1);
    private static final Duration FLEET_IDLE_TIME = Duration.ofSeconds(20);

    /** Consul needs minutes or gigabytes for each of these, or lacks the feature. */
    private static final Set<String> ONLY_BY_NAME = Set.of(
            "agentless",
            Churn.NAME,
            HeartbeatFleet.NAME,
            DirectorySync.NAME,
            MirrorDelay.NAME,
            "gossip-600",
            "gossip-2000",
            "mesh-3000",
            "peering-1000",
            "gateway-routes-1000",
            "put-64-no-history",
            "start-limited");

    /** A system under test. {@code location} is an address if {@code remote} is set, and an executable otherwise. */
    record Subject(String name, String location, boolean remote) {

        InetSocketAddress address() {
            int colon = location.lastIndexOf(':');
            return new InetSocketAddress(location.substring(0, colon), Integer.parseInt(location.substring(colon + 1)));
        }
    }

    /** Returns the subjects that the benchmark starts itself. */
    List<Subject> executables() {
        return subjects.stream().filter(subject -> !subject.remote()).toList();
    }

    /** Returns whether a scenario is selected, either by name or by group (the part of its name before the slash). */
    boolean isSelected(String scenario) {
        return (scenarios.isEmpty()
                        && !ONLY_BY_NAME.contains(scenario)
                        && !scenario.startsWith("production")
                        && !scenario.startsWith("propagation")
                        && !scenario.startsWith("clients")
                        && !scenario.startsWith("availability")
                        && !scenario.startsWith("large-service")
                        && !scenario.startsWith("migration"))
                || scenarios.contains(scenario)
                || scenarios.contains(scenario.replaceFirst("/.*", ""));
    }

    /** Parses the arguments. Throws IllegalArgumentException if they are invalid. */
    static Options parse(List<String> arguments) {
        List<Subject> subjects = new ArrayList<>();
        Set<String> scenarios = Set.of();
        int seconds = -1;
        int warmUp = -1;
        int watchers = 4000;
        int warmUpRounds = 40;
        boolean durable = false;
        int servers = 0;
        int keys = 1_000_000;
        int kills = 10;
        Duration steady = Duration.ofMinutes(5);
        EtcdWrites etcd = null;
        Duration endurance = Duration.ofMinutes(10);
        double scale = 1;
        OptionalInt rate = OptionalInt.empty();
        int runs = 1;
        int agents = 15_000;
        Duration limit = Duration.ofMinutes(20);
        int multiplier = 0;
        Path cgroup = null;
        for (String argument : arguments) {
            String value = argument.substring(argument.indexOf('=') + 1);
            if (argument.startsWith("-scenarios=")) {
                scenarios = Set.of(value.split(","));
            } else if (argument.startsWith("-seconds=")) {
                seconds = Integer.parseInt(value);
            } else if (argument.startsWith("-warmup=")) {
                warmUp = Integer.parseInt(value);
            } else if (argument.startsWith("-watchers=")) {
                watchers = Integer.parseInt(value);
            } else if (argument.startsWith("-rounds=")) {
                warmUpRounds = Integer.parseInt(value);
            } else if (argument.startsWith("-servers=")) {
                servers = Integer.parseInt(value);
            } else if (argument.startsWith("-keys=")) {
                keys = Integer.parseInt(value) / 64 * 64;
            } else if (argument.startsWith("-kills=")) {
                kills = Integer.parseInt(value);
            } else if (argument.startsWith("-steady=")) {
                steady = Duration.ofSeconds(Integer.parseInt(value));
            } else if (argument.startsWith("-etcd=")) {
                etcd = EtcdWrites.parse(value);
            } else if (argument.startsWith("-endurance=")) {
                endurance = Duration.ofSeconds(Integer.parseInt(value));
            } else if (argument.startsWith("-scale=")) {
                scale = Double.parseDouble(value);
            } else if (argument.startsWith("-rate=")) {
                rate = OptionalInt.of(Integer.parseInt(value));
            } else if (argument.startsWith("-runs=")) {
                runs = Integer.parseInt(value);
            } else if (argument.startsWith("-agents=")) {
                agents = Integer.parseInt(value);
            } else if (argument.startsWith("-limit=")) {
                limit = Duration.ofSeconds(Integer.parseInt(value));
            } else if (argument.startsWith("-multiplier=")) {
                multiplier = Integer.parseInt(value);
            } else if (argument.startsWith("-cgroup=")) {
                cgroup = Path.of(value);
            } else if (argument.equals("-durable")) {
                durable = true;
            } else if (argument.startsWith("-")) {
                throw new IllegalArgumentException("unknown option: " + argument);
            } else {
                subjects.add(subject(argument));
            }
        }
        if (subjects.isEmpty() || subjects.size() > 2) {
            throw new IllegalArgumentException("expected one or two subjects, got " + subjects.size());
        }
        if (runs < 1 || rate.orElse(1) < 1) {
            throw new IllegalArgumentException("-runs and -rate must be at least 1");
        }
        if (agents < HeartbeatFleet.Settings.MIN_AGENTS) {
            throw new IllegalArgumentException("-agents must be at least " + HeartbeatFleet.Settings.MIN_AGENTS);
        }
        if (scenarios.contains("start-limited") && cgroup == null) {
            throw new IllegalArgumentException("start-limited requires -cgroup");
        }
        if (scenarios.stream().anyMatch(name -> name.startsWith("migration"))
                && (subjects.size() != 2 || subjects.stream().anyMatch(Subject::remote))) {
            throw new IllegalArgumentException("migration requires two executables: Praetor, then Consul");
        }
        Duration time = Duration.ofSeconds(seconds < 0 ? 5 : seconds);
        Duration warmUpTime = warmUp < 0 ? time.multipliedBy(3) : Duration.ofSeconds(warmUp);
        return new Options(
                withUniqueNames(subjects),
                scenarios,
                time,
                warmUpTime,
                watchers,
                warmUpRounds,
                durable,
                servers,
                keys,
                kills,
                steady,
                etcd,
                new Production.Settings(
                        warmUp < 0 ? PRODUCTION_TIME : warmUpTime,
                        seconds < 0 ? PRODUCTION_TIME : time,
                        endurance,
                        scale,
                        rate,
                        runs),
                new HeartbeatFleet.Settings(agents, seconds < 0 ? FLEET_IDLE_TIME : time, limit),
                multiplier,
                cgroup);
    }

    /**
     * Numbers subjects that share a name, such as two builds of one binary, because table columns are keyed by name.
     */
    private static List<Subject> withUniqueNames(List<Subject> subjects) {
        Subject first = subjects.getFirst();
        Subject last = subjects.getLast();
        if (subjects.size() == 1 || !first.name().equals(last.name())) {
            return List.copyOf(subjects);
        }
        return List.of(
                new Subject(first.name() + " (1)", first.location(), first.remote()),
                new Subject(last.name() + " (2)", last.location(), last.remote()));
    }

    private static Subject subject(String argument) {
        boolean remote = argument.matches("[^/]+:\\d+");
        return new Subject(remote ? argument : argument.substring(argument.lastIndexOf('/') + 1), argument, remote);
    }
}
