/** DNS sockets and query resolution. */
@NullMarked
package dev.praetor.agent.dns.edge;

import org.jspecify.annotations.NullMarked;
