/** Loads certificates and keys from PEM files and builds TLS configurations from them (config.md section 4). */
@NullMarked
package dev.praetor.base.tls;

import org.jspecify.annotations.NullMarked;
