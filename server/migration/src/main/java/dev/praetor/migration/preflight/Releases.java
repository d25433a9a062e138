package dev.praetor.migration.preflight;

import static dev.praetor.model.migration.ConsulRelease.NEWEST;
import static dev.praetor.model.migration.ConsulRelease.OLDEST_CLIENT;
import static dev.praetor.model.migration.ConsulRelease.OLDEST_SERVER;

import dev.praetor.model.doctor.Finding;
import dev.praetor.model.migration.ConsulRelease;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the releases of Consul's agents allow a takeover. A release that is newer than Praetor knows gets a
 * warning only, because the snapshot check fails if it has stored anything that Praetor would lose.
 *
 * @param local the Consul agents of this datacenter
 * @param federated the Consul servers of other datacenters
 */
record Releases(List<LanAgent> local, List<LanAgent> federated) {
    private static final String ID = "version";

    Finding check() {
        List<String> enterprise =
                all().filter(LanAgent::isEnterprise).map(LanAgent::name).toList();
        if (!enterprise.isEmpty()) {
            return Finding.fail(
                    ID,
                    "Consul Enterprise runs on " + Names.join(enterprise),
                    "Move to Consul's community edition first");
        }
        List<String> oldServers = describe(agent -> agent.isConsulServer() && !runsAtLeast(agent, OLDEST_SERVER));
        if (!oldServers.isEmpty()) {
            return Finding.fail(
                    ID,
                    "A takeover needs Consul " + OLDEST_SERVER + " or later on the servers " + Names.join(oldServers),
                    "Upgrade them, or migrate with a snapshot (see docs/migrate/snapshot.md)");
        }
        List<String> oldClients = describe(agent -> !runsAtLeast(agent, OLDEST_CLIENT));
        if (!oldClients.isEmpty()) {
            return Finding.fail(
                    ID,
                    "Praetor needs Consul " + OLDEST_CLIENT + " or later on the client agents "
                            + Names.join(oldClients),
                    "Upgrade them, or replace them with Praetor");
        }
        List<LanAgent> servers = local.stream().filter(LanAgent::isConsulServer).toList();
        if (releases(servers.stream()).size() > 1) {
            return Finding.fail(
                    ID,
                    "Consul's servers run different minor releases: " + Names.join(describe(servers::contains)),
                    "Finish the upgrade of the servers first");
        }
        List<String> newer =
                describe(agent -> agent.release().filter(NEWEST::isBefore).isPresent());
        if (!newer.isEmpty()) {
            return Finding.warn(
                    ID,
                    "Praetor knows Consul's releases up to " + NEWEST + ", but not those on " + Names.join(newer),
                    "Rehearse in a staging datacenter. The snapshot check fails if Praetor would lose any data");
        }
        return Finding.ok(
                ID,
                releases(all()).isEmpty()
                        ? "No agent runs Consul"
                        : releases(all()).stream()
                                .map(ConsulRelease::toString)
                                .collect(Collectors.joining(
                                        ", ", "Praetor supports every Consul release in use: ", "")));
    }

    private Stream<LanAgent> all() {
        return Stream.concat(local.stream(), federated.stream());
    }

    private List<String> describe(Predicate<LanAgent> condition) {
        return all().filter(condition)
                .map(agent -> agent.name() + " (" + agent.version() + ")")
                .toList();
    }

    private static boolean runsAtLeast(LanAgent agent, ConsulRelease oldest) {
        return agent.release().filter(release -> !release.isBefore(oldest)).isPresent();
    }

    private static List<ConsulRelease> releases(Stream<LanAgent> agents) {
        return agents.map(LanAgent::release)
                .flatMap(Optional::stream)
                .distinct()
                .sorted()
                .toList();
    }
}
