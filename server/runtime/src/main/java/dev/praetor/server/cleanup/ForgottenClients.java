package dev.praetor.server.cleanup;

import dev.praetor.gossip.Member;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ListChecksInState;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The client agents that are in the catalog but not in the leader's LAN pool.
 *
 * <p>Gossip does not spread members that have already failed, so a restarted server never learns of them. To member
 * reconciliation they look like reaped members, which it deregisters at once. Cleanup instead counts them as failed since
 * the start of the term, and releases them to reconciliation when it would have pruned a member. Not thread-safe.
 */
final class ForgottenClients {

    /** Gossip's default for reaping a failed member, which also applies during a pause. */
    private static final Duration REAP_AFTER = Duration.ofDays(3);

    private record Client(long since, boolean released) {}

    /** By lowercase name. */
    private final Map<String, Client> clients = new HashMap<>();

    /** Looks for such agents, and returns their names. */
    List<String> scan(StateSnapshot state, List<Member> members, long now) {
        Set<String> known =
                members.stream().map(member -> Names.lower(member.name())).collect(Collectors.toSet());
        List<String> names = new ListChecksInState("any", Map.of())
                .run(state).value().stream()
                        .filter(check -> check.checkId().equals(HealthCheck.SERF_HEALTH))
                        .map(check -> Names.lower(check.node()))
                        .filter(name -> !known.contains(name) && CatalogReads.service(state, name, "consul") == null)
                        .toList();
        names.forEach(name -> clients.putIfAbsent(name, new Client(now, false)));
        return names;
    }

    int size() {
        return clients.size();
    }

    /** Returns whether the agent was tracked. */
    boolean remove(String name) {
        return clients.remove(Names.lower(name)) != null;
    }

    /** Stops tracking the agents whose nodes have been deregistered, and returns their names. */
    List<String> removeDeregistered(StateSnapshot state) {
        List<String> gone = clients.keySet().stream()
                .filter(name -> CatalogReads.check(state, name, HealthCheck.SERF_HEALTH) == null)
                .toList();
        gone.forEach(clients::remove);
        return gone;
    }

    /** Releases exactly these agents, so that a new pause also protects those that were released before it. */
    void release(List<String> overdue) {
        Set<String> names = Set.copyOf(overdue);
        clients.replaceAll((name, client) -> new Client(client.since(), names.contains(name)));
    }

    boolean keeps(String name, long now) {
        Client client = clients.get(Names.lower(name));
        return client != null && !client.released() && now - client.since() < REAP_AFTER.toNanos();
    }
}
