/** History records, and the requests that list, erase and roll back changes. */
@NullMarked
package dev.praetor.model.history;

import org.jspecify.annotations.NullMarked;
