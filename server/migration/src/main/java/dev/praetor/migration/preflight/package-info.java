/** Decides whether a Consul datacenter can be taken over. */
@NullMarked
package dev.praetor.migration.preflight;

import org.jspecify.annotations.NullMarked;
