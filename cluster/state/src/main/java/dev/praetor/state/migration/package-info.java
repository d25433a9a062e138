/** The phase of a migration from Consul. */
@NullMarked
package dev.praetor.state.migration;

import org.jspecify.annotations.NullMarked;
