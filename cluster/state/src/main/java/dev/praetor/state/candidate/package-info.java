/** The commands and queries of candidates. The design note is docs/internals/canaries.md. */
@NullMarked
package dev.praetor.state.candidate;

import org.jspecify.annotations.NullMarked;
