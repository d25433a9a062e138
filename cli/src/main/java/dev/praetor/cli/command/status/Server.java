package dev.praetor.cli.command.status;

import dev.praetor.cli.format.Fields;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server of the datacenter.
 *
 * @param name empty if the token may not read it
 * @param health autopilot's judgment, or else the gossip status, {@code missing} or {@code unknown}
 * @param since when its health last changed, or empty
 */
record Server(String name, String address, String role, String health, String since) {

    private static final Comparator<Server> BY_NAME =
            Comparator.comparing(Server::name).thenComparing(Server::address);

    static List<Server> fromAutopilot(Map<String, @Nullable Object> state) {
        return Fields.object(state.get("Servers")).values().stream()
                .map(Fields::object)
                .map(server -> new Server(
                        Fields.text(server, "Name"),
                        Fields.text(server, "Address"),
                        Fields.text(server, "Status"),
                        Fields.flag(server, "Healthy") ? "healthy" : "unhealthy",
                        Fields.text(server, "StableSince").replaceFirst("\\.[0-9]+", "")))
                .sorted(BY_NAME)
                .toList();
    }

    /** Joins the Raft peers, which need no token, with the agent's gossip members, which need no server. */
    static List<Server> fromGossip(String leader, @Nullable Object peers, @Nullable Object members) {
        Map<String, Server> servers = new HashMap<>();
        if (peers instanceof List<?> addresses) {
            addresses.stream()
                    .map(String::valueOf)
                    .forEach(address -> servers.put(address, of("", address, leader, "unknown")));
        }
        for (Map<String, @Nullable Object> member : Fields.objects(members)) {
            Map<String, @Nullable Object> tags = Fields.object(member.get("Tags"));
            String host = Fields.text(member, "Addr");
            String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + Fields.text(tags, "port");
            String health = switch (Fields.count(member, "Status")) {
                case 1 -> "alive";
                case 4 -> "failed";
                default -> "left";
            };
            // A replaced server's address may belong to its successor.
            Server known = servers.get(address);
            if (Fields.text(tags, "role").equals("consul")
                    && (known == null ? !health.equals("left") : !known.health().equals("alive"))) {
                servers.put(address, of(Fields.text(member, "Name"), address, leader, health));
            }
        }
        return servers.values().stream().sorted(BY_NAME).toList();
    }

    private static Server of(String name, String address, String leader, String health) {
        return new Server(name, address, address.equals(leader) ? "leader" : "", health, "");
    }

    /** Adds the servers that the cluster has lost, in place of what gossip still knows of them. */
    static List<Server> withMissing(List<Server> known, List<String> missing) {
        return Stream.concat(
                        known.stream().filter(server -> missing.stream().noneMatch(server.name()::equalsIgnoreCase)),
                        missing.stream().map(name -> new Server(name, "", "", "missing", "")))
                .sorted(BY_NAME)
                .toList();
    }

    boolean isMissing() {
        return health.equals("missing");
    }

    /** Only autopilot's judgment counts, because the agent's verdict for the web UI does not use gossip either. */
    boolean isUnhealthy() {
        return health.equals("unhealthy");
    }
}
