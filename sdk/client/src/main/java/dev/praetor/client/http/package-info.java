/** HTTP over TCP, TLS and Unix sockets, with failover between agents. */
@NullMarked
package dev.praetor.client.http;

import org.jspecify.annotations.NullMarked;
