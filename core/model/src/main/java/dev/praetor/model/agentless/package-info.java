/** Registrations that the cluster owns instead of an agent. */
@NullMarked
package dev.praetor.model.agentless;

import org.jspecify.annotations.NullMarked;
