/** Explains whether one service can call another through the mesh, link by link. */
@NullMarked
package dev.praetor.mesh.explain;

import org.jspecify.annotations.NullMarked;
