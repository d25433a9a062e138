/** The load generator. It drives any Consul-compatible agent over HTTP and prints the results. */
@NullMarked
package dev.praetor.bench;

import org.jspecify.annotations.NullMarked;
