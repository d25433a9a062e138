/** Tests of the migration from Consul. */
@NullMarked
package dev.praetor.interop.migration;

import org.jspecify.annotations.NullMarked;
