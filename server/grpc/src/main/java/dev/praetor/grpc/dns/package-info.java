/** The definition of the DNS service, which the agent implements. */
@NullMarked
package dev.praetor.grpc.dns;

import org.jspecify.annotations.NullMarked;
