/** Snapshot metadata, requests and responses. */
@NullMarked
package dev.praetor.model.snapshot;

import org.jspecify.annotations.NullMarked;
