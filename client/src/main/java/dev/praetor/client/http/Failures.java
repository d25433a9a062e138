package dev.praetor.client.http;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLHandshakeException;

/** What failures of a transport mean. */
public final class Failures {

    private Failures() {}

    /** A failure without the wrappers of futures. */
    public static Throwable unwrapped(Throwable failure) {
        boolean wrapper = failure instanceof CompletionException || failure instanceof ExecutionException;
        return wrapper && failure.getCause() != null ? unwrapped(failure.getCause()) : failure;
    }

    /** Whether the request cannot have reached an agent. */
    static boolean neverSent(Throwable failure) {
        return failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException
                || failure instanceof SSLHandshakeException
                || failure instanceof UnresolvedAddressException
                || failure instanceof NotSentException;
    }

    /** A few words for a message. */
    public static String words(Throwable failure) {
        Throwable bare = unwrapped(failure);
        if (bare instanceof UnresolvedAddressException) {
            return "host unknown";
        }
        if (bare instanceof ConnectException) {
            boolean unknown = bare.getCause() instanceof UnresolvedAddressException
                    || bare.getCause() != null && bare.getCause().getCause() instanceof UnresolvedAddressException;
            return unknown ? "host unknown" : "connection refused";
        }
        return bare.getMessage() == null ? bare.getClass().getSimpleName() : bare.getMessage();
    }
}
