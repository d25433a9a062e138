/** The listeners through which traffic reaches the application behind a sidecar. */
@NullMarked
package dev.praetor.envoy.inbound;

import org.jspecify.annotations.NullMarked;
