/** Proxy support ({@code HTTP_PROXY}, {@code HTTPS_PROXY}, {@code NO_PROXY}), following Go's rules. */
@NullMarked
package dev.praetor.base.proxy;

import org.jspecify.annotations.NullMarked;
