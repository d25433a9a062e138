/** Network coordinates, which estimate round-trip times between nodes. */
@NullMarked
package dev.praetor.model.coordinate;

import org.jspecify.annotations.NullMarked;
