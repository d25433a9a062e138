/** Config entry storage and validation (semantics.md section 12). */
@NullMarked
package dev.praetor.state.config;

import org.jspecify.annotations.NullMarked;
