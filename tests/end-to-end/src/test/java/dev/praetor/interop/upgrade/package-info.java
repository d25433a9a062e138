/** Rolling upgrades from the previous release, and downgrades to it. */
@NullMarked
package dev.praetor.interop.upgrade;

import org.jspecify.annotations.NullMarked;
