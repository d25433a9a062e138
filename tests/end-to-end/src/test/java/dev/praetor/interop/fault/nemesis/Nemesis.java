package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import java.io.IOException;

/** One kind of fault. */
public interface Nemesis {

    /** Returns the name used in reports. */
    String name();

    /** Returns whether this fault can be injected into such a cluster. */
    boolean appliesTo(Layout layout);

    default boolean shiftsClocks() {
        return false;
    }

    /**
     * Injects the fault, waits, ends it, and returns the evidence that it happened. {@link Cluster#heal} repairs anything
     * that remains.
     */
    Effect inject(Cluster cluster, FaultContext context) throws IOException;
}
