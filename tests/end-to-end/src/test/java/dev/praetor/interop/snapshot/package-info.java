/** Tests of snapshot save and restore between running Praetor and Consul agents. */
@NullMarked
package dev.praetor.interop.snapshot;

import org.jspecify.annotations.NullMarked;
