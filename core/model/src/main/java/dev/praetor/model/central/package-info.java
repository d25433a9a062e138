/** Central configuration: resolves proxy defaults and service defaults, and merges them into a proxy's registration. */
@NullMarked
package dev.praetor.model.central;

import org.jspecify.annotations.NullMarked;
