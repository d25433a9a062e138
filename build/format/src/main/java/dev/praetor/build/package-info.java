/** Build tooling. Not part of the distribution. */
@NullMarked
package dev.praetor.build;

import org.jspecify.annotations.NullMarked;
