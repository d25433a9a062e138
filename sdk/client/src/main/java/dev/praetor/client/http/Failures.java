package dev.praetor.client.http;

import dev.praetor.client.RefusedException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Classifies and describes transport failures. */
public final class Failures {

    private Failures() {}

    /** Strips the wrapper exceptions that futures add. */
    public static Throwable unwrap(Throwable failure) {
        boolean wrapper = failure instanceof CompletionException || failure instanceof ExecutionException;
        return wrapper && failure.getCause() != null ? unwrap(failure.getCause()) : failure;
    }

    static HttpTimeoutException timeout(Duration limit) {
        return new HttpTimeoutException("no response within " + limit.toMillis() + " ms");
    }

    /** Returns the exception for a failure that retrying cannot resolve, or null if the failure may be temporary. */
    public static @Nullable RefusedException permanent(Address address, Throwable failure) {
        if (failure instanceof RefusedException loginFailed) {
            return loginFailed;
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String advice = advice(cause);
            if (advice != null) {
                return new RefusedException("Cannot connect to " + address + ": " + describe(cause) + ". " + advice);
            }
        }
        return null;
    }

    private static @Nullable String advice(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof CertificateException) {
            return cause.getCause() == null && !message.contains("trust")
                    ? "Use an address that the agent's certificate names, or set CONSUL_TLS_SERVER_NAME."
                    : "Pass the CA of the agent's certificate to tls(…), or set CONSUL_CACERT.";
        }
        if (cause instanceof SSLException && message.matches("(?s).*fatal alert: \\w*(certificate|unknown_ca).*")) {
            return "The agent requires a client certificate from its CA. Pass one to tls(…), or set"
                    + " CONSUL_CLIENT_CERT and CONSUL_CLIENT_KEY.";
        }
        if (cause instanceof SSLException && message.matches("(?si).*(unrecognized (SSL|record)|plaintext).*")) {
            return "This port does not use TLS. Use http://, or the agent's HTTPS port.";
        }
        return message.equals(Transports.INVALID_TOKEN) ? "Correct the token." : null;
    }

    /** Returns a short description for use in a message. */
    public static String describe(Throwable failure) {
        Throwable root = unwrap(failure);
        if (root instanceof UnresolvedAddressException) {
            return "host unknown";
        }
        if (root instanceof ConnectException) {
            boolean unknown = root.getCause() instanceof UnresolvedAddressException
                    || root.getCause() != null && root.getCause().getCause() instanceof UnresolvedAddressException;
            return unknown ? "host unknown" : "connection refused";
        }
        return root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    }
}
