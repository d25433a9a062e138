/** The search and explain endpoints, which Consul does not have. */
@NullMarked
package dev.praetor.server.endpoint.praetor;

import org.jspecify.annotations.NullMarked;
