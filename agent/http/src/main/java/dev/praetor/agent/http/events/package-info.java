/** Server-sent events: streams of keys, service health and history. */
@NullMarked
package dev.praetor.agent.http.events;

import org.jspecify.annotations.NullMarked;
