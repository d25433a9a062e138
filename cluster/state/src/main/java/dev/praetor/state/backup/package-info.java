/** The replicated status of scheduled snapshots. */
@NullMarked
package dev.praetor.state.backup;

import org.jspecify.annotations.NullMarked;
