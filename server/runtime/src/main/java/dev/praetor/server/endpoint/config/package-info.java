/** The ConfigEntry RPC methods and their permission checks (http-api.md section 2.8). */
@NullMarked
package dev.praetor.server.endpoint.config;

import org.jspecify.annotations.NullMarked;
