/** The mesh data from which proxies are configured, reduced to what they use. */
@NullMarked
package dev.praetor.envoy.input;

import org.jspecify.annotations.NullMarked;
