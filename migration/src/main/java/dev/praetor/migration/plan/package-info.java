/** The phases of a migration as a state machine without I/O, threads or a clock. Times are in milliseconds. */
@NullMarked
package dev.praetor.migration.plan;

import org.jspecify.annotations.NullMarked;
