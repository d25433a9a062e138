/** The cluster version, which lets servers of different releases share a cluster during a rolling upgrade. */
@NullMarked
package dev.praetor.model.feature;

import org.jspecify.annotations.NullMarked;
