/** The stored form of the cluster version. */
@NullMarked
package dev.praetor.state.feature;

import org.jspecify.annotations.NullMarked;
