/** The Txn RPC methods: atomic transactions. */
@NullMarked
package dev.praetor.server.endpoint.txn;

import org.jspecify.annotations.NullMarked;
