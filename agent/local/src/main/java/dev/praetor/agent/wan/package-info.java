/** WAN address translation for nodes and services in other datacenters. */
@NullMarked
package dev.praetor.agent.wan;

import org.jspecify.annotations.NullMarked;
