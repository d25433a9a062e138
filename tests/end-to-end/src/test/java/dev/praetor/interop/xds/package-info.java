/** Tests the xDS server with real agents. */
@NullMarked
package dev.praetor.interop.xds;

import org.jspecify.annotations.NullMarked;
