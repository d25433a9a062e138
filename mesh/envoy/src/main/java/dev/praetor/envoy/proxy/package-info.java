/** Selects the configuration of a sidecar or gateway by its kind. */
@NullMarked
package dev.praetor.envoy.proxy;

import org.jspecify.annotations.NullMarked;
