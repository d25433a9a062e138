/** Converts intentions and their JWT requirements into Envoy's authorization filters. */
@NullMarked
package dev.praetor.envoy.rbac;

import org.jspecify.annotations.NullMarked;
