/** Search requests and responses. */
@NullMarked
package dev.praetor.model.search;

import org.jspecify.annotations.NullMarked;
