/** The KV store endpoints. */
@NullMarked
package dev.praetor.agent.http.handler.kv;

import org.jspecify.annotations.NullMarked;
