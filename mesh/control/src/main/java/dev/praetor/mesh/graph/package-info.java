/** Incremental evaluation: recomputes only the values whose inputs have changed. */
@NullMarked
package dev.praetor.mesh.graph;

import org.jspecify.annotations.NullMarked;
