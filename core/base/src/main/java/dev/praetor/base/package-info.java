/** Domain-independent utilities shared by all modules. */
@NullMarked
package dev.praetor.base;

import org.jspecify.annotations.NullMarked;
