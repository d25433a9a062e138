/** The blocking HTTP/1 client. It does not use Netty, so commands start quickly. */
@NullMarked
package dev.praetor.base.http;

import org.jspecify.annotations.NullMarked;
