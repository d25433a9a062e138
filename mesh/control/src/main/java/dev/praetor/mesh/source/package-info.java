/** Supplies the inputs of proxy configuration from the servers and the local agent. */
@NullMarked
package dev.praetor.mesh.source;

import org.jspecify.annotations.NullMarked;
