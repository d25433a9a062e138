/** The {@code lock} command: mutexes and semaphores in the KV store, compatible with other Consul clients. */
@NullMarked
package dev.praetor.cli.command.lock;

import org.jspecify.annotations.NullMarked;
