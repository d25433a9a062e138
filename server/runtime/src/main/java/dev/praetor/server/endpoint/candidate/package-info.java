/** Candidates and the reads of their canaries. The design note is docs/internals/canaries.md. */
@NullMarked
package dev.praetor.server.endpoint.candidate;

import org.jspecify.annotations.NullMarked;
