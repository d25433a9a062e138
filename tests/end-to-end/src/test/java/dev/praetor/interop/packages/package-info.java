/** Tests of the release packages on minimal Debian systems. */
@NullMarked
package dev.praetor.interop.packages;

import org.jspecify.annotations.NullMarked;
