/** The config entry endpoints (http-api.md section 2.8). */
@NullMarked
package dev.praetor.agent.http.handler.config;

import org.jspecify.annotations.NullMarked;
