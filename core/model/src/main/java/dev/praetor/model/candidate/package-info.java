/** Candidates: changes to keys that a few instances try before they are stored. */
@NullMarked
package dev.praetor.model.candidate;

import org.jspecify.annotations.NullMarked;
