/** A Java client for Praetor and Consul clusters. Start with {@link dev.praetor.client.PraetorClient}. */
@NullMarked
package dev.praetor.client;

import org.jspecify.annotations.NullMarked;
