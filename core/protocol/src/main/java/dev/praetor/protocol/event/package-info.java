/** The names and the receiver of gossip events. */
@NullMarked
package dev.praetor.protocol.event;

import org.jspecify.annotations.NullMarked;
