/** Records for taking over a running Consul datacenter. */
@NullMarked
package dev.praetor.model.migration;

import org.jspecify.annotations.NullMarked;
