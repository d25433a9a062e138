package dev.praetor.agent.http.handler.operator;

import dev.praetor.agent.http.Response;
import dev.praetor.model.operator.AutopilotServer;
import dev.praetor.model.operator.AutopilotServerState;
import dev.praetor.model.operator.AutopilotState;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.GoTime;
import dev.praetor.model.wire.JsonWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The response of {@code GET /v1/operator/autopilot/state} (http-api.md row 122). */
final class AutopilotStateJson {

    private AutopilotStateJson() {}

    static Response response(AutopilotState state) {
        JsonWriter out = new JsonWriter();
        out.beginObject();
        flag(out, "Healthy", state.healthy());
        out.key("FailureTolerance");
        out.int32(state.failureTolerance());
        SortedMap<String, AutopilotServerState> servers =
                new TreeMap<>(Objects.requireNonNullElse(state.servers(), Map.of()));
        out.key("OptimisticFailureTolerance");
        out.int32(optimisticFailureTolerance(state, servers.values()));
        out.key("Servers");
        out.beginObject();
        servers.forEach((id, server) -> {
            out.key(id);
            write(server, out);
        });
        out.endObject();
        text(out, "Leader", state.leader());
        out.key("Voters");
        out.list(state.voters() == null ? List.of() : state.voters(), Codecs.STRING);
        List<String> replicas = ids(servers.values(), AutopilotStateJson::isReadReplica);
        if (!replicas.isEmpty()) {
            out.key("ReadReplicas");
            out.list(replicas, Codecs.STRING);
        }
        writeZones(servers.values(), out);
        RaftClustersJson.write(state.raftClusters(), out);
        out.endObject();
        return Response.json(out.toByteArray());
    }

    /** Returns how many servers can fail one after another. With zones, standbys replace voters until two are left. */
    private static int optimisticFailureTolerance(AutopilotState state, Collection<AutopilotServerState> servers) {
        if (servers.stream().noneMatch(AutopilotStateJson::isInZone)) {
            return state.failureTolerance();
        }
        int healthy = ids(servers, server -> server.health().healthy() && !isReadReplica(server))
                .size();
        return Math.max(state.failureTolerance(), healthy - 2);
    }

    private static void writeZones(Collection<AutopilotServerState> servers, JsonWriter out) {
        Map<String, List<AutopilotServerState>> zones = servers.stream()
                .filter(AutopilotStateJson::isInZone)
                .collect(Collectors.groupingBy(
                        server -> Objects.requireNonNull(server.redundancyZone()), TreeMap::new, Collectors.toList()));
        if (zones.isEmpty()) {
            return;
        }
        out.key("RedundancyZones");
        out.beginObject();
        zones.forEach((zone, members) -> {
            out.key(zone);
            out.beginObject();
            out.key("Servers");
            out.list(ids(members, _ -> true), Codecs.STRING);
            out.key("Voters");
            out.list(
                    ids(
                            members,
                            server -> server.state().equals("leader")
                                    || server.state().equals("voter")),
                    Codecs.STRING);
            out.key("FailureTolerance");
            out.int32(Math.max(
                    0, ids(members, server -> server.health().healthy()).size() - 1));
            out.endObject();
        });
        out.endObject();
    }

    private static List<String> ids(Collection<AutopilotServerState> servers, Predicate<AutopilotServerState> filter) {
        return servers.stream()
                .filter(filter)
                .map(server -> server.server().id())
                .toList();
    }

    private static boolean isReadReplica(AutopilotServerState state) {
        return state.server().nodeType().equals("read-replica");
    }

    /** A read replica cannot replace a voter, so it does not count toward its zone. */
    private static boolean isInZone(AutopilotServerState state) {
        return state.redundancyZone() != null && !isReadReplica(state);
    }

    private static void write(AutopilotServerState state, JsonWriter out) {
        AutopilotServer server = state.server();
        out.beginObject();
        text(out, "ID", server.id());
        text(out, "Name", server.name());
        text(out, "Address", server.address());
        text(out, "NodeStatus", server.nodeStatus());
        text(out, "Version", server.version());
        out.key("LastContact");
        out.durationString(state.stats().lastContact());
        out.key("LastTerm");
        out.uint64(state.stats().lastTerm());
        out.key("LastIndex");
        out.uint64(state.stats().lastIndex());
        flag(out, "Healthy", state.health().healthy());
        text(out, "StableSince", GoTime.format(GoTime.decode(state.health().stableSince())));
        String zone = state.redundancyZone();
        if (zone != null) {
            text(out, "RedundancyZone", zone);
        }
        flag(out, "ReadReplica", isReadReplica(state));
        text(out, "Status", state.state());
        out.key("Meta");
        out.map(server.meta(), Codecs.STRING);
        text(out, "NodeType", server.nodeType());
        MissingFeaturesJson.write(state.missingFeatures(), out);
        out.endObject();
    }

    private static void text(JsonWriter out, String key, String value) {
        out.key(key);
        out.string(value);
    }

    private static void flag(JsonWriter out, String key, boolean value) {
        out.key(key);
        out.bool(value);
    }
}
