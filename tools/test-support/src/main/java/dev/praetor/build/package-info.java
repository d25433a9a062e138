/** Helpers for the tests of every module. */
@NullMarked
package dev.praetor.build;

import org.jspecify.annotations.NullMarked;
