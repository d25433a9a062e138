/**
 * Consul's snapshot archive format: a gzipped tar of metadata, state and checksums (wire-rpc.md section 8.1). Works
 * only on streams.
 */
@NullMarked
package dev.praetor.state.snapshot.archive;

import org.jspecify.annotations.NullMarked;
