/** The DNS message model and wire format (RFC 1035, RFC 6891). Pure. */
@NullMarked
package dev.praetor.agent.dns.message;

import org.jspecify.annotations.NullMarked;
