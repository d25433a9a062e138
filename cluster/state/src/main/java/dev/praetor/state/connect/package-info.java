/** The mesh CA's configuration, roots and keys. */
@NullMarked
package dev.praetor.state.connect;

import org.jspecify.annotations.NullMarked;
