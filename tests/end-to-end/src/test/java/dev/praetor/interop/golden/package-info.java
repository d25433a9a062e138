/**
 * Replays transcripts recorded from a real Consul: fixed requests and their responses, with run-specific values masked.
 * The scenario files are in {@code src/test/resources/golden}, and each describes what it covers.
 */
@NullMarked
package dev.praetor.interop.golden;

import org.jspecify.annotations.NullMarked;
