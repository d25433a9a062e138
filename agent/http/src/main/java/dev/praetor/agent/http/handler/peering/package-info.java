/** The HTTP endpoints of cluster peering and exported services. */
@NullMarked
package dev.praetor.agent.http.handler.peering;

import org.jspecify.annotations.NullMarked;
