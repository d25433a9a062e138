/** The status of scheduled snapshots. */
@NullMarked
package dev.praetor.model.backup;

import org.jspecify.annotations.NullMarked;
