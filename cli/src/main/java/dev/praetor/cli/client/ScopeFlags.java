package dev.praetor.cli.client;

import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;

/** The datacenter, namespace, partition and {@code -stale} flags, which become query parameters. */
public final class ScopeFlags {

    private final FlagSet serverFlags = new FlagSet();
    private final FlagSet tenancyFlags = new FlagSet();
    private final Setting<String> datacenter =
            serverFlags.value("datacenter", "Sends the request to this datacenter instead of the agent's own.");
    private final Setting<Boolean> stale = serverFlags.boolValue(
            "stale", "Lets a follower serve the read. This works without a leader, but the result may be out of date.");
    private final Setting<String> partition = tenancyFlags.value(
            "partition",
            "Admin partition, for compatibility with Consul Enterprise. Praetor has only the `default` partition.");
    private final Setting<String> namespace;

    /**
     * Declares the flags.
     *
     * @param withNamespace whether the command accepts {@code -namespace} in addition to {@code -partition}
     */
    public ScopeFlags(boolean withNamespace) {
        FlagSet optional = withNamespace ? tenancyFlags : new FlagSet();
        namespace = optional.value(
                "namespace",
                "Namespace, for compatibility with Consul Enterprise. Praetor has only the `default` namespace.");
    }

    /** {@code -datacenter} and {@code -stale}. */
    public FlagSet serverFlags() {
        return serverFlags;
    }

    /** {@code -namespace} and {@code -partition}, which only scripts for Consul need. Help texts omit them. */
    public FlagSet tenancyFlags() {
        return tenancyFlags;
    }

    /** Whether a datacenter was given. */
    public boolean hasDatacenter() {
        return !datacenter.get().isEmpty();
    }

    /** Adds the datacenter to a request, if one was given. */
    public Target datacenter(Target target) {
        return target.withIfSet("dc", datacenter.get());
    }

    /** Adds the datacenter, namespace, partition and {@code -stale} to a request. */
    public Target applyScopeAndStale(Target target, Terminal terminal) {
        if (stale.get()) {
            target.with("stale", "");
        }
        return applyScope(target, terminal);
    }

    /** Adds the datacenter, namespace and partition to a request, but not {@code -stale}. */
    public Target applyScope(Target target, Terminal terminal) {
        String ns = namespace.get().isEmpty() ? terminal.variable("CONSUL_NAMESPACE") : namespace.get();
        String ap = partition.get().isEmpty() ? terminal.variable("CONSUL_PARTITION") : partition.get();
        return datacenter(target).withIfSet("ns", ns).withIfSet("partition", ap);
    }
}
