/** Tests the DNS server over sockets with a fixed catalog. */
@NullMarked
package dev.praetor.agent.dns.edge;

import org.jspecify.annotations.NullMarked;
