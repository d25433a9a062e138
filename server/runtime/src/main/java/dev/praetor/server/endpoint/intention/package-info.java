/** The Intention RPC methods, which control connections between services (http-api.md rows 126 to 135). */
@NullMarked
package dev.praetor.server.endpoint.intention;

import org.jspecify.annotations.NullMarked;
