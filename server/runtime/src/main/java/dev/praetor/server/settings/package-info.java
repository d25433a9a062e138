/** The server's part of the agent configuration. */
@NullMarked
package dev.praetor.server.settings;

import org.jspecify.annotations.NullMarked;
