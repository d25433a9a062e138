package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import java.io.IOException;

/** One kind of fault. */
public interface Nemesis {

    /** Returns the name used in reports. */
    String name();

    /** Returns whether this fault can be injected into the cluster on this machine. */
    boolean appliesTo(Cluster cluster);

    default boolean shiftsClocks() {
        return false;
    }

    /** Injects the fault, waits, and ends it. {@link Cluster#heal} repairs anything that remains. */
    void inject(Cluster cluster, FaultContext context) throws IOException;
}
