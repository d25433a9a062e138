/** The service mesh control plane: serves Envoy configuration over xDS. */
@NullMarked
package dev.praetor.mesh;

import org.jspecify.annotations.NullMarked;
