package dev.praetor.migration;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names the Consul servers that have no vote after a handback. Pure. */
final class VoterWarnings {

    private VoterWarnings() {}

    /** @param servers the names of Consul's servers, by ID */
    static List<String> of(Map<String, String> servers, Set<String> voterIds) {
        return servers.entrySet().stream()
                .filter(server -> !voterIds.contains(server.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .map(name -> "The Consul server " + name
                        + " is not a voter yet, so Consul tolerates fewer failures. Autopilot promotes it once"
                        + " it is running and stays healthy. If \"consul operator raft list-peers\" does not"
                        + " show it as a voter within two minutes, restart it, and stop no other server until"
                        + " then")
                .toList();
    }
}
