/** The operator endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.operator;

import org.jspecify.annotations.NullMarked;
