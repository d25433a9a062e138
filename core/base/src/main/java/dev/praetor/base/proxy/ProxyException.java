package dev.praetor.base.proxy;

import java.io.IOException;

/** A request cannot use the proxy configured in the environment. The message matches Go's. */
public final class ProxyException extends IOException {

    private static final long serialVersionUID = 1;

    public ProxyException(String message) {
        super(message);
    }
}
