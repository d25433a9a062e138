/** The settings that an agent's configuration passes to its server. */
@NullMarked
package dev.praetor.protocol.settings;

import org.jspecify.annotations.NullMarked;
