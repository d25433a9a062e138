package dev.praetor.server.recovery;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.TimeLimit;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The {@code doctor} check that every federated datacenter responds to every local server, and has a leader. Stateless. */
final class FederationCheck {
    private static final String NO_LEADER = "it has no leader";

    private FederationCheck() {}

    /** The result of a request through a local server. The error is empty if the datacenter named its leader. */
    record Route(String serverId, String node, String datacenter, String error) {}

    /** Calls all datacenters concurrently, from this server and through the others. Returns nothing outside a federation. */
    static Reply<List<Route>> probe(ServerContext context, StatusClient servers, Duration timeout) {
        Set<String> others = new TreeSet<>(context.datacenters().names());
        if (!context.isPrimaryDatacenter()) {
            others.add(context.settings().primary().name());
        }
        List<Reply<Route>> probes = new ArrayList<>();
        for (String datacenter : others) {
            var request = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", QueryOptionsCodec.ZERO);
            Reply<String> own = Reply.defer(() -> context.datacenters().call(datacenter, StatusMethods.LEADER, request))
                    .map(RpcResponse::value);
            probes.add(errorOf(context, own, timeout)
                    .map(error -> new Route(
                            context.settings().nodeId(), context.settings().nodeName(), datacenter, error)));
            for (ServerMember peer : servers.alive()) {
                probes.add(errorOf(context, servers.call(peer.id(), StatusMethods.LEADER, request, timeout), timeout)
                        .map(error -> new Route(peer.id(), peer.name(), datacenter, error)));
            }
        }
        Reply<List<Route>> all = Reply.of(List.of());
        for (Reply<Route> probe : probes) {
            all = all.then(routes -> probe.map(route -> Lists.concat(routes, List.of(route))));
        }
        return all;
    }

    private static Reply<String> errorOf(ServerContext context, Reply<String> leader, Duration timeout) {
        return TimeLimit.within(context.timers(), timeout, leader)
                .map(address -> address.isEmpty() ? NO_LEADER : "")
                .otherwise(cause -> Reply.of(String.valueOf(cause.getMessage())));
    }

    /** Skips the servers that did not respond to the survey, which other checks report. */
    static List<Observation> findings(ServerContext context, List<Route> routes, StatusSurvey survey) {
        Set<String> responding = new HashSet<>();
        survey.statuses().forEach(status -> responding.add(status.id()));
        Set<String> reached = routes.stream()
                .filter(route -> route.error().isEmpty())
                .map(Route::datacenter)
                .collect(Collectors.toCollection(TreeSet::new));
        SortedMap<String, String> errors = new TreeMap<>();
        List<Route> broken = new ArrayList<>();
        for (Route route : routes) {
            if (route.error().isEmpty() || !responding.contains(route.serverId())) {
                continue;
            }
            boolean othersReach =
                    reached.contains(route.datacenter()) && !route.error().equals(NO_LEADER);
            if (othersReach) {
                broken.add(route);
            }
            if (othersReach
                    ? replicates(context, route)
                    : route.serverId().equals(context.settings().nodeId())) {
                errors.put(route.datacenter(), route.datacenter() + " (" + route.error() + ")");
            }
        }
        if (errors.isEmpty() && broken.isEmpty() && !reached.isEmpty()) {
            return List.of(
                    Observation.ok("federation", "All other datacenters respond: " + String.join(", ", reached)));
        }
        return Lists.concat(problems(context, errors), broken.isEmpty() ? List.of() : List.of(withoutRoute(broken)));
    }

    private static boolean replicates(ServerContext context, Route route) {
        return route.serverId().equals(context.consensus().leadership().leaderId())
                && route.datacenter().equals(context.settings().primary().name());
    }

    private static Observation withoutRoute(List<Route> broken) {
        return Problem.SERVER_WITHOUT_ROUTE.observed(
                broken.stream()
                        .map(route -> route.node() + " cannot reach " + route.datacenter() + " (" + route.error() + ")")
                        .sorted()
                        .collect(Collectors.joining(", ", "Unlike other servers, ", "")),
                broken.stream().map(Route::node).distinct().sorted().toList());
    }

    private static List<Observation> problems(ServerContext context, SortedMap<String, String> errors) {
        List<Observation> found = new ArrayList<>();
        String primary = errors.remove(context.settings().primary().name());
        if (primary != null) {
            found.add(Problem.PRIMARY_UNREACHABLE.observed(
                    "Replication has stopped, because requests fail to the primary datacenter " + primary));
        }
        List<String> servers = context.pools().members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT && errors.containsKey(member.tag("dc")))
                .map(Member::name)
                .sorted()
                .toList();
        if (!servers.isEmpty()) {
            found.add(Problem.DATACENTER_UNREACHABLE.observed(
                    "Requests to these datacenters fail: " + String.join(", ", errors.values()), servers));
        }
        return found;
    }
}
