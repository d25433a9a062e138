/** Federation states, which record each datacenter's mesh gateways. */
@NullMarked
package dev.praetor.state.federation;

import org.jspecify.annotations.NullMarked;
