/** The routes for join tokens and for joining with one. */
@NullMarked
package dev.praetor.agent.http.handler.join;

import org.jspecify.annotations.NullMarked;
