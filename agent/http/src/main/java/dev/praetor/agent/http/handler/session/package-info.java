/** The session endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.session;

import org.jspecify.annotations.NullMarked;
