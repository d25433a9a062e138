/** Durable consensus: SOFAJRaft with Praetor's own transport, log storage and metadata. */
@NullMarked
package dev.praetor.consensus.jraft;

import org.jspecify.annotations.NullMarked;
