/** The stored form of registrations that the cluster owns. */
@NullMarked
package dev.praetor.state.agentless;

import org.jspecify.annotations.NullMarked;
