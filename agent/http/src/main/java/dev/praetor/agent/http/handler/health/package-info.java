/** The health endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.health;

import org.jspecify.annotations.NullMarked;
