/**
 * The JSON body of {@code PUT /v1/txn}. These types mirror Consul's client rather than its server, and ignore many of
 * the fields they accept.
 */
@NullMarked
package dev.praetor.model.txn.body;

import org.jspecify.annotations.NullMarked;
