/**
 * The fault suite. Kills, pauses and partitions servers and injects disk and clock faults while clients record their
 * histories.
 */
@NullMarked
package dev.praetor.interop.fault;

import org.jspecify.annotations.NullMarked;
