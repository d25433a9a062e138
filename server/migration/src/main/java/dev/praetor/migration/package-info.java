/** Takes over a running Consul datacenter, and hands it back. */
@NullMarked
package dev.praetor.migration;

import org.jspecify.annotations.NullMarked;
