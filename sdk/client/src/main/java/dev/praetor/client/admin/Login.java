package dev.praetor.client.admin;

import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.Fields;
import java.util.Map;
import java.util.function.Supplier;

/** Logs in through an auth method each time it is called. Thread-safe. */
public final class Login implements Supplier<String> {
    private final Calls calls;
    private final String authMethod;
    private final Supplier<String> bearerToken;

    /** @param calls sends requests without a token */
    public Login(Calls calls, String authMethod, Supplier<String> bearerToken) {
        this.calls = calls;
        this.authMethod = authMethod;
        this.bearerToken = bearerToken;
    }

    /** Returns the secret of a new token. */
    @Override
    public String get() {
        String credential;
        try {
            credential = bearerToken.get().strip();
        } catch (RuntimeException failure) {
            throw new RefusedException(
                    "Cannot get the bearer token for the auth method " + authMethod + ": " + failure);
        }
        // Safe to retry: a token whose response was lost is never used.
        return send(calls, request(authMethod, credential), credential, RetryPolicy.ALWAYS)
                .text("SecretID");
    }

    static Request request(String authMethod, String credential) {
        return Request.json("POST", "/v1/acl/login", Map.of("AuthMethod", authMethod, "BearerToken", credential));
    }

    /** Returns the new token. An auth method may quote the credential in its error, so messages are redacted. */
    static Fields send(Calls calls, Request login, String credential, RetryPolicy retryPolicy) {
        try {
            AgentResponse response = calls.call(login, retryPolicy);
            if (response.status() != 200) {
                throw new RefusedException("Login failed with status " + response.status() + ": "
                        + response.redact(credential).excerpt()
                        + ". Check the auth method, its binding rules and the bearer token.");
            }
            return response.object();
        } catch (UnreachableException failure) {
            throw new UnreachableException(redact(failure, credential));
        } catch (UncertainException failure) {
            throw new UncertainException(redact(failure, credential));
        }
    }

    private static String redact(Exception failure, String credential) {
        String message = String.valueOf(failure.getMessage());
        return credential.isEmpty() ? message : message.replace(credential, "<hidden>");
    }
}
