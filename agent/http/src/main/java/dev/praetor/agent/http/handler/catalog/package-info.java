/** The catalog endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.catalog;

import org.jspecify.annotations.NullMarked;
