/** Anti-entropy: syncs the agent's services and checks to the catalog. */
@NullMarked
package dev.praetor.agent.sync;

import org.jspecify.annotations.NullMarked;
