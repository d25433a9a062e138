/** The messages with which the leader hands checks to other servers. */
@NullMarked
package dev.praetor.model.probe;

import org.jspecify.annotations.NullMarked;
