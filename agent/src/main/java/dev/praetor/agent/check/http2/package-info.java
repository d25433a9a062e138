/** A minimal HTTP/2 client for health checks, with one request or ping per connection. */
@NullMarked
package dev.praetor.agent.check.http2;

import org.jspecify.annotations.NullMarked;
