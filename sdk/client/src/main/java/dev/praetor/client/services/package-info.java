/** Service registration, discovery and load balancing. */
@NullMarked
package dev.praetor.client.services;

import org.jspecify.annotations.NullMarked;
