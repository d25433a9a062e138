/** The settings that a cluster owns. */
@NullMarked
package dev.praetor.state.settings;

import org.jspecify.annotations.NullMarked;
