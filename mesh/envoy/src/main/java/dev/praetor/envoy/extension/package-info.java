/** The built-in Envoy extensions, which patch a proxy's finished resources. */
@NullMarked
package dev.praetor.envoy.extension;

import org.jspecify.annotations.NullMarked;
