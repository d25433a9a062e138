/** Join tokens and the enrollment of nodes in a cluster that {@code praetor init} created. */
@NullMarked
package dev.praetor.model.join;

import org.jspecify.annotations.NullMarked;
