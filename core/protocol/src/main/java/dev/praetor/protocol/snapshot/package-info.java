/** The snapshot service, and the schedule and destinations of backups. */
@NullMarked
package dev.praetor.protocol.snapshot;

import org.jspecify.annotations.NullMarked;
