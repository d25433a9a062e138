/** Permanent removal of instances and nodes, a Praetor extension. */
@NullMarked
package dev.praetor.model.removal;

import org.jspecify.annotations.NullMarked;
