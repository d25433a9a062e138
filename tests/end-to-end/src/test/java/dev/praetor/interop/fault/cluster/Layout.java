package dev.praetor.interop.fault.cluster;

import dev.praetor.interop.agent.AgentEnvironment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration of a test cluster.
 *
 * @param servers the number of servers: 1, 3 or 5
 * @param network whether each server has its own network namespace, which allows partitions
 * @param diskMegabytes the size of each server's private disk, which requires {@code network}, or 0 for a plain
 *     directory
 * @param faultyDisks whether disk and clock faults can be injected
 * @param raftMultiplier {@code performance.raft_multiplier}, which scales election timeouts, or {@link #UNTUNED}
 * @param environment extra environment variables
 * @param settings extra server settings, as HCL fragments
 */
public record Layout(
        int servers,
        boolean network,
        int diskMegabytes,
        boolean faultyDisks,
        int raftMultiplier,
        Map<String, String> environment,
        List<String> settings) {

    /** Leaves all timeouts, snapshots and autopilot at the product's defaults, and enables DNS on loopback. */
    public static final int UNTUNED = 0;

    /** Returns a layout with the shortest election timeouts. */
    public static Layout of(int servers, boolean network, int diskMegabytes, boolean faultyDisks) {
        return new Layout(servers, network, diskMegabytes, faultyDisks, 1, Map.of(), List.of());
    }

    /** Returns this layout with the JVM options that users run with, including the optimizing compiler. */
    public Layout inProduction() {
        Map<String, String> variables = new HashMap<>(environment);
        variables.putAll(AgentEnvironment.PRODUCTION);
        return new Layout(servers, network, diskMegabytes, faultyDisks, raftMultiplier, variables, settings);
    }

    /** Returns this layout with another HCL fragment. */
    public Layout with(String setting) {
        List<String> all = new ArrayList<>(settings);
        all.add(setting);
        return new Layout(servers, network, diskMegabytes, faultyDisks, raftMultiplier, environment, all);
    }

    /** Returns the flags for a server that bootstraps the cluster. */
    List<String> flags(List<String> joinAddresses) {
        List<String> flags = joining(servers == 1 ? List.of() : joinAddresses);
        flags.add(servers == 1 ? "-bootstrap" : "-bootstrap-expect=" + servers);
        return flags;
    }

    /** Returns the flags for a server that joins an existing cluster. */
    List<String> joining(List<String> joinAddresses) {
        List<String> flags = new ArrayList<>();
        settings.forEach(setting -> flags.add("-hcl=" + setting));
        joinAddresses.forEach(address -> flags.add("-retry-join=" + address));
        return flags;
    }
}
