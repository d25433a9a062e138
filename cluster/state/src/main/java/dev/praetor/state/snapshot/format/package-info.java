/** The record types of Consul's snapshot format. */
@NullMarked
package dev.praetor.state.snapshot.format;

import org.jspecify.annotations.NullMarked;
