package dev.praetor.cli.command.status;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.peering.Peering;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the state of the servers. Creating it sends the requests. Not thread-safe. */
final class ClusterReader {

    private final Reads reads;
    private final Reads.Pending leader;
    private final Reads.Pending autopilot;
    private final Reads.Pending peers;
    private final Reads.Pending missing;

    /** These two describe only the agent's datacenter. */
    private final Reads.@Nullable Pending members;

    private final Reads.@Nullable Pending doctor;

    private boolean isComplete = true;
    private boolean isFiltered;

    ClusterReader(Reads reads, Reads.Pending leader) {
        this.reads = reads;
        this.leader = leader;
        autopilot = reads.startOnLeader(new Target("/v1/operator/autopilot/state"));
        peers = reads.start(new Target("/v1/status/peers"));
        missing = reads.start(new Target("/v1/praetor/explain/health").with("service", "consul"));
        members = reads.isLocal()
                ? reads.start(new Target("/v1/agent/members").with("filter", "Tags.role == \"consul\""))
                : null;
        doctor = reads.isLocal() ? reads.start(new Target("/v1/praetor/doctor")) : null;
    }

    /** Returns the leader's address; empty if there is none, and null if the request failed. */
    static @Nullable String address(Reads reads, Reads.Pending leader) {
        return reads.optional("the leader", leader) instanceof String address ? address : null;
    }

    Report.Cluster finish() {
        if (doctor == null) {
            reads.miss("doctor's findings", "they cover only the agent's datacenter; omit -datacenter to see them");
        }
        String address = address(reads, leader);
        // Without a leader, these requests would only wait for one.
        boolean hasLeader = address != null && !address.isEmpty();
        Map<String, @Nullable Object> state =
                hasLeader ? Fields.object(forOperators("server health", autopilot)) : Map.of();
        List<Finding> findings =
                Fields.objects(doctor == null ? null : forOperators("doctor's findings", doctor)).stream()
                        .map(ClusterReader::finding)
                        .filter(Finding::isFault)
                        .toList();
        List<Server> servers = Server.fromAutopilot(state);
        Integer tolerance = servers.isEmpty() ? null : Fields.count(state, "FailureTolerance");
        if (servers.isEmpty()) {
            servers = Server.fromGossip(
                    Objects.requireNonNullElse(address, ""),
                    reads.optional("Raft peers", peers),
                    members == null ? null : reads.optional("gossip members", members));
        }
        servers = Server.withMissing(servers, missingServers());
        return new Report.Cluster(
                address, tolerance, servers, hasLeader ? failingPeerings() : 0, findings, isComplete, isFiltered);
    }

    private static Finding finding(Map<String, @Nullable Object> json) {
        return new Finding(
                Fields.text(json, "ID"),
                Fields.text(json, "Level"),
                Fields.text(json, "Message"),
                Fields.text(json, "Fix"),
                Fields.strings(json, "Problems"));
    }

    private List<String> missingServers() {
        try {
            isFiltered = missing.get().isFilteredByAcls();
            return Fields.strings(missing.get().object(), "MissingServers");
        } catch (ClientException e) {
            miss("missing servers", e);
            return List.of();
        }
    }

    /** Most clusters have no peers, so a token that may not list them gets no warning. */
    private long failingPeerings() {
        try {
            return reads.startOnLeader(new Target("/v1/peerings")).get().objects().stream()
                    .filter(peering -> Fields.text(peering, "State").equals(Peering.FAILING))
                    .count();
        } catch (ClientException deniedOrDisabled) {
            return 0;
        }
    }

    private @Nullable Object forOperators(String part, Reads.Pending request) {
        try {
            return request.get().json();
        } catch (ClientException e) {
            if (e.status() == 403) {
                reads.miss(part, "this requires an ACL token with operator:read");
            } else {
                miss(part, e);
            }
            return null;
        }
    }

    private void miss(String part, ClientException failure) {
        reads.miss(part, failure);
        isComplete &= failure.status() == 404 || failure.status() == 501;
    }
}
