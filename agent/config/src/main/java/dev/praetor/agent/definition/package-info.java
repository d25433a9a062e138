/** Service definitions from configuration files and the HTTP API, and their validation. */
@NullMarked
package dev.praetor.agent.definition;

import org.jspecify.annotations.NullMarked;
