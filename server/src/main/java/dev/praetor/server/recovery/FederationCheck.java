package dev.praetor.server.recovery;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.TimeLimit;
import dev.praetor.server.module.ServerContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The {@code doctor} check that every federated datacenter responds and has a leader. Stateless. */
final class FederationCheck {
    private FederationCheck() {}

    /** Calls all datacenters concurrently. Returns nothing outside a federation. */
    static Reply<List<Observation>> run(ServerContext context, Duration timeout) {
        Set<String> others = new TreeSet<>(context.datacenters().names());
        if (!context.isPrimaryDatacenter()) {
            others.add(context.settings().primary().name());
        }
        Reply<SortedMap<String, String>> all = Reply.of(new TreeMap<>());
        for (String datacenter : others) {
            Reply<String> probe = probe(context, datacenter, timeout);
            all = all.then(errors -> probe.map(error -> {
                if (!error.isEmpty()) {
                    errors.put(datacenter, datacenter + " (" + error + ")");
                }
                return errors;
            }));
        }
        return all.map(errors -> errors.isEmpty() && !others.isEmpty()
                ? List.of(Observation.ok("federation", "All other datacenters respond: " + String.join(", ", others)))
                : problems(context, errors));
    }

    /** Returns the error, or an empty string. */
    private static Reply<String> probe(ServerContext context, String datacenter, Duration timeout) {
        var request = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", QueryOptionsCodec.ZERO);
        return TimeLimit.within(
                        context.timers(),
                        timeout,
                        Reply.defer(() -> context.datacenters().call(datacenter, StatusMethods.LEADER, request)))
                .map(leader -> leader.value().isEmpty() ? "it has no leader" : "")
                .otherwise(cause -> Reply.of(String.valueOf(cause.getMessage())));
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
