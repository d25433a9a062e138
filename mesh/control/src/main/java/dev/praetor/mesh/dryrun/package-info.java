/** Predicts how a config entry write would change the configuration of proxies. */
@NullMarked
package dev.praetor.mesh.dryrun;

import org.jspecify.annotations.NullMarked;
