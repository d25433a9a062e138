/** User events: small messages that are broadcast to every agent in a datacenter. */
@NullMarked
package dev.praetor.model.event;

import org.jspecify.annotations.NullMarked;
