/** Recovery from lost quorum. */
@NullMarked
package dev.praetor.model.recovery;

import org.jspecify.annotations.NullMarked;
