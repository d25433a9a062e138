/** Building blocks that the inbound and outbound sides of a proxy share. */
@NullMarked
package dev.praetor.envoy.common;

import org.jspecify.annotations.NullMarked;
