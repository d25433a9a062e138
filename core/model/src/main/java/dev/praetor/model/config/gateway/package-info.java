/** Config entries for gateways, their routes and their certificates. */
@NullMarked
package dev.praetor.model.config.gateway;

import org.jspecify.annotations.NullMarked;
