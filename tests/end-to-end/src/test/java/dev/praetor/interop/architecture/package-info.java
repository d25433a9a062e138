/** Checks module boundaries, package rules and compatibility with the released interfaces. */
@NullMarked
package dev.praetor.interop.architecture;

import org.jspecify.annotations.NullMarked;
