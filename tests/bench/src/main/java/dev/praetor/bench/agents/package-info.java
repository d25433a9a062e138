/** Thousands of simulated client agents without gossip in one process, each with its own TLS connection. */
@NullMarked
package dev.praetor.bench.agents;

import org.jspecify.annotations.NullMarked;
