/** The HTTP/1 response parser for blocking clients. It does not use Netty, so commands start quickly. */
@NullMarked
package dev.praetor.base.http;

import org.jspecify.annotations.NullMarked;
