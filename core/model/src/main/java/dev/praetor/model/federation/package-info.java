/** Federation states, through which datacenters advertise their mesh gateways. */
@NullMarked
package dev.praetor.model.federation;

import org.jspecify.annotations.NullMarked;
