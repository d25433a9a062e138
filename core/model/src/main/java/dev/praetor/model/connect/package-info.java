/** The service mesh's certificate authority: SPIFFE IDs, roots, configuration and issued certificates. */
@NullMarked
package dev.praetor.model.connect;

import org.jspecify.annotations.NullMarked;
