/** The comparison of the servers' states. */
@NullMarked
package dev.praetor.model.replicas;

import org.jspecify.annotations.NullMarked;
