/** The settings that a cluster owns. */
@NullMarked
package dev.praetor.model.settings;

import org.jspecify.annotations.NullMarked;
