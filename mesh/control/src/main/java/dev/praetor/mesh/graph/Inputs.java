package dev.praetor.mesh.graph;

import dev.praetor.envoy.resource.Key;
import java.util.function.Consumer;

/** Supplies a graph with the values that it does not compute. */
public interface Inputs {

    /**
     * Starts watching an input. Called on the graph's executor, as is {@link Watch#close}.
     *
     * @param sink must be called on the graph's executor, either from this method or from a task of its own
     */
    <T> Watch watch(Key<T> key, Consumer<Result<T>> sink);
}
