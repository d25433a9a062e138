/** Loads certificates and keys from PEM files. */
@NullMarked
package dev.praetor.client.tls;

import org.jspecify.annotations.NullMarked;
