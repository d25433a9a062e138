/** Keys and transactions. */
@NullMarked
package dev.praetor.client.keys;

import org.jspecify.annotations.NullMarked;
