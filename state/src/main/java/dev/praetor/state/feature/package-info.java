/** The record of which gated features a cluster has used. */
@NullMarked
package dev.praetor.state.feature;

import org.jspecify.annotations.NullMarked;
