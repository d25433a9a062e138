/** The PreparedQuery service (semantics.md section 9). */
@NullMarked
package dev.praetor.server.endpoint.query;

import org.jspecify.annotations.NullMarked;
