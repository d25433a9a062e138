/** Requests and responses of the operator API. */
@NullMarked
package dev.praetor.model.operator;

import org.jspecify.annotations.NullMarked;
