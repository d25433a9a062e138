/** Maintenance mode, and the messages that set it from another machine. */
@NullMarked
package dev.praetor.model.maintenance;

import org.jspecify.annotations.NullMarked;
