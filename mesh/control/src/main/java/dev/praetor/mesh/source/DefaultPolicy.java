package dev.praetor.mesh.source;

import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * The decision for connections that match no intention, which a client agent may learn from its servers. Thread-safe.
 *
 * @param onChange adds a listener, and returns the action that removes it
 */
public record DefaultPolicy(BooleanSupplier allows, UnaryOperator<Runnable> onChange) {}
