/** The intention endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.intention;

import org.jspecify.annotations.NullMarked;
