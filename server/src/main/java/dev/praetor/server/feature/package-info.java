/** The feature gate, which keeps a cluster from using a feature until every server supports it. */
@NullMarked
package dev.praetor.server.feature;

import org.jspecify.annotations.NullMarked;
