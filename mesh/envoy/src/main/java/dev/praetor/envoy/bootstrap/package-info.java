/** The static configuration with which Envoy starts and finds its agent. */
@NullMarked
package dev.praetor.envoy.bootstrap;

import org.jspecify.annotations.NullMarked;
