/** Config entries for intentions and JWT providers. */
@NullMarked
package dev.praetor.model.config.intention;

import org.jspecify.annotations.NullMarked;
