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

    private static final String FINDINGS = "doctor's findings";

    /**
     * The requests that only the overview needs.
     *
     * @param members null for another datacenter
     */
    private record Overview(
            Reads.Pending autopilot, Reads.Pending peers, Reads.@Nullable Pending members, Reads.Pending doctor) {}

    private final Reads reads;
    private final Reads.Pending leader;
    private final Reads.@Nullable Pending missing;
    private final @Nullable Overview overview;

    private boolean isComplete = true;
    private boolean isFiltered;
    private boolean isHealthHidden;

    private ClusterReader(Reads reads, boolean listsMissing, @Nullable Overview overview) {
        this.reads = reads;
        this.overview = overview;
        leader = reads.start(new Target("/v1/status/leader"));
        missing = listsMissing ? reads.start(new Target("/v1/praetor/explain/health").with("service", "consul")) : null;
    }

    static ClusterReader ofDatacenter(Reads reads) {
        Reads.Pending doctor = reads.start(new Target(ReportReader.DOCTOR));
        Reads.Pending members = reads.isLocal()
                ? reads.start(new Target("/v1/agent/members").with("filter", "Tags.role == \"consul\""))
                : null;
        Reads.Pending autopilot = reads.startOnLeader(new Target("/v1/operator/autopilot/state"));
        Reads.Pending peers = reads.start(new Target("/v1/status/peers"));
        return new ClusterReader(reads, true, new Overview(autopilot, peers, members, doctor));
    }

    /** Reads only the leader, and for the servers' own service also the missing servers. */
    static ClusterReader ofService(Reads reads, String service) {
        return new ClusterReader(reads, service.equalsIgnoreCase("consul"), null);
    }

    Report.Cluster finish() {
        String address = reads.optional("the leader", leader) instanceof String known ? known : null;
        if (overview == null) {
            List<Server> lost = Server.withMissing(List.of(), missingServers());
            return new Report.Cluster(address, null, lost, 0, List.of(), isComplete, isFiltered, false);
        }
        // Without a leader, these requests would only wait for one.
        boolean hasLeader = address != null && !address.isEmpty();
        Reads.Pending peerings = hasLeader ? reads.startOnLeader(new Target("/v1/peerings")) : null;
        Map<String, @Nullable Object> state = hasLeader ? autopilotState(overview.autopilot()) : Map.of();
        List<Finding> findings = faults(overview.doctor());
        List<Server> servers = Server.fromAutopilot(state);
        Integer tolerance = servers.isEmpty() ? null : Fields.count(state, "FailureTolerance");
        if (servers.isEmpty()) {
            Reads.Pending members = overview.members();
            servers = Server.fromGossip(
                    Objects.requireNonNullElse(address, ""),
                    reads.optional("Raft peers", overview.peers()),
                    members == null ? null : reads.optional("gossip members", members));
        }
        servers = Server.withMissing(servers, missingServers());
        long failingPeerings = peerings == null ? 0 : countFailing(peerings);
        return new Report.Cluster(
                address, tolerance, servers, failingPeerings, findings, isComplete, isFiltered, isHealthHidden);
    }

    private Map<String, @Nullable Object> autopilotState(Reads.Pending autopilot) {
        try {
            return Fields.object(autopilot.get().json());
        } catch (ClientException e) {
            missForOperators("server health", e);
            return Map.of();
        }
    }

    private List<Finding> faults(Reads.Pending doctor) {
        try {
            return faultsIn(doctor.get().json());
        } catch (ClientException e) {
            if (e.status() == 400 && !reads.isLocal()) {
                reads.miss(FINDINGS, "they cover only the agent's datacenter; omit -datacenter to see them");
            } else {
                missForOperators(FINDINGS, e);
            }
            return e.status() == 403 ? redactedFaults() : List.of();
        }
    }

    /** A failure adds nothing to the warning about the missing permission. */
    private List<Finding> redactedFaults() {
        try {
            return faultsIn(reads.start(new Target(ReportReader.DOCTOR).with("redacted", ""))
                    .get()
                    .json());
        } catch (ClientException unavailable) {
            return List.of();
        }
    }

    private static List<Finding> faultsIn(@Nullable Object findings) {
        return Fields.objects(findings).stream()
                .map(ClusterReader::finding)
                .filter(Finding::isFault)
                .toList();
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
        if (missing == null) {
            return List.of();
        }
        try {
            isFiltered = missing.get().isFilteredByAcls();
            return Fields.strings(missing.get().object(), "MissingServers");
        } catch (ClientException e) {
            miss("missing servers", e);
            return List.of();
        }
    }

    /** Most clusters have no peers, so a token that may not list them gets no warning. */
    private static long countFailing(Reads.Pending peerings) {
        try {
            return peerings.get().objects().stream()
                    .filter(peering -> Fields.text(peering, "State").equals(Peering.FAILING))
                    .count();
        } catch (ClientException deniedOrDisabled) {
            return 0;
        }
    }

    private void missForOperators(String part, ClientException failure) {
        if (failure.status() == 403) {
            reads.miss(part, "this requires an ACL token with operator:read");
            isHealthHidden = true;
        } else {
            miss(part, failure);
        }
    }

    private void miss(String part, ClientException failure) {
        reads.miss(part, failure);
        isComplete &= failure.status() == 404 || failure.status() == 501;
    }
}
