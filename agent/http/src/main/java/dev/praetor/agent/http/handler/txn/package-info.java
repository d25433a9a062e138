/** The transaction endpoint. */
@NullMarked
package dev.praetor.agent.http.handler.txn;

import org.jspecify.annotations.NullMarked;
