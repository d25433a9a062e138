/** Keeps a cluster from serving the datacenter while Consul may still be in charge. */
@NullMarked
package dev.praetor.server.phase;

import org.jspecify.annotations.NullMarked;
