/** The agent's view of the mesh CA: the trusted roots, and leaf certificates that renew themselves. */
@NullMarked
package dev.praetor.mesh.leaf;

import org.jspecify.annotations.NullMarked;
