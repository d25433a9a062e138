/** The list of all state modules. */
@NullMarked
package dev.praetor.state.modules;

import org.jspecify.annotations.NullMarked;
