package dev.praetor.client.http;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLHandshakeException;

/** Classifies and describes transport failures. */
public final class Failures {

    private Failures() {}

    /** Strips the wrapper exceptions that futures add. */
    public static Throwable unwrapped(Throwable failure) {
        boolean wrapper = failure instanceof CompletionException || failure instanceof ExecutionException;
        return wrapper && failure.getCause() != null ? unwrapped(failure.getCause()) : failure;
    }

    /** Returns whether the request definitely did not reach an agent. */
    static boolean neverSent(Throwable failure) {
        return failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException
                || failure instanceof SSLHandshakeException
                || failure instanceof UnresolvedAddressException
                || failure instanceof NotSentException;
    }

    /** Returns a short description for use in a message. */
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
