/** The prepared query endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.query;

import org.jspecify.annotations.NullMarked;
