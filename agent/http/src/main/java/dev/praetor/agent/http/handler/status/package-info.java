/** The status endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.status;

import org.jspecify.annotations.NullMarked;
