/** The HTTP endpoints of the mesh CA. */
@NullMarked
package dev.praetor.agent.http.handler.ca;

import org.jspecify.annotations.NullMarked;
