/** The commands that run Envoy as a sidecar and redirect traffic to it. */
@NullMarked
package dev.praetor.cli.command.connect.envoy;

import org.jspecify.annotations.NullMarked;
