package dev.praetor.mesh.graph;

/** A running subscription. */
@FunctionalInterface
public interface Watch {

    /** A subscription that holds nothing. */
    Watch NONE = () -> {};

    /** Ends the subscription. Call it at most once. */
    void close();
}
