package dev.praetor.base.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;

/** A TLS implementation for a listener that has a certificate. Thread-safe. */
interface ListenerTls {

    /** A new handler for one connection. */
    SslHandler handler(ByteBufAllocator allocator);
}
