/** The DNS server's settings. */
@NullMarked
package dev.praetor.agent.dns;

import org.jspecify.annotations.NullMarked;
