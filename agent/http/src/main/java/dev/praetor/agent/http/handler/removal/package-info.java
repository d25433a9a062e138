/** {@code /v1/praetor/remove}. */
@NullMarked
package dev.praetor.agent.http.handler.removal;

import org.jspecify.annotations.NullMarked;
