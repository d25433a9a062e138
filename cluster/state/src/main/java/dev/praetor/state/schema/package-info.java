/** Descriptors with which a feature declares its tables and commands. */
@NullMarked
package dev.praetor.state.schema;

import org.jspecify.annotations.NullMarked;
