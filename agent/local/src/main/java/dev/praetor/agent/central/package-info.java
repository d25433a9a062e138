/** Merges proxy defaults and service defaults into the agent's proxies and gateways. */
@NullMarked
package dev.praetor.agent.central;

import org.jspecify.annotations.NullMarked;
