/** The contract between the functions that build Envoy resources and the code that evaluates and serves them. */
@NullMarked
package dev.praetor.envoy.resource;

import org.jspecify.annotations.NullMarked;
