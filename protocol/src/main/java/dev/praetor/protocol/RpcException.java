package dev.praetor.protocol;

/** An RPC was rejected or failed. The message matches Consul's and can be returned to the client. */
public final class RpcException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public RpcException(String message) {
        super(message, null, false, false);
    }
}
