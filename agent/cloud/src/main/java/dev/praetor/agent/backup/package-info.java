/** Stores scheduled snapshots in S3. */
@NullMarked
package dev.praetor.agent.backup;

import org.jspecify.annotations.NullMarked;
