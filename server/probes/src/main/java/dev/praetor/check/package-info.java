/** Health check definitions and the probers that run them, independent of where results are stored. */
@NullMarked
package dev.praetor.check;

import org.jspecify.annotations.NullMarked;
