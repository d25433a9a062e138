/** The services behind gateways, derived from config entries and the catalog. */
@NullMarked
package dev.praetor.state.gateway;

import org.jspecify.annotations.NullMarked;
