/** The requests and responses behind server-sent events. */
@NullMarked
package dev.praetor.model.follow;

import org.jspecify.annotations.NullMarked;
