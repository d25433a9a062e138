/**
 * Keys, signing requests and certificates for the mesh CA, on BouncyCastle's lightweight API. Unlike the JDK, it
 * supports P-224, and it signs more than twice as fast.
 */
@NullMarked
package dev.praetor.base.pki;

import org.jspecify.annotations.NullMarked;
