/** Virtual IPs, and the queries for the connections between services. */
@NullMarked
package dev.praetor.state.mesh;

import org.jspecify.annotations.NullMarked;
