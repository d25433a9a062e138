/** The federation state endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.federation;

import org.jspecify.annotations.NullMarked;
