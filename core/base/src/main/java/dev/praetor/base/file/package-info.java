/** File changes that survive a power failure. */
@NullMarked
package dev.praetor.base.file;

import org.jspecify.annotations.NullMarked;
