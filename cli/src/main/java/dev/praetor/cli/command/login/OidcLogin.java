package dev.praetor.cli.command.login;

import dev.praetor.base.Platform;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.process.Programs;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Signs in with an OIDC auth method in the user's browser. */
record OidcLogin(AgentCalls agent, Terminal terminal) {

    /** The servers forget a login after this time. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Returns the secret of the new token. */
    String run(String method, Map<String, String> meta, String listenAddress) throws LoginException {
        try (CallbackListener listener = CallbackListener.open(listenAddress)) {
            String nonce = UUID.randomUUID().toString();
            String url = agent.post(
                    "/v1/acl/oidc/auth-url",
                    Map.of(
                            "AuthMethod",
                            method,
                            "RedirectURI",
                            listener.redirectUri(),
                            "ClientNonce",
                            nonce,
                            "Meta",
                            meta),
                    "AuthURL");
            String state = stateOf(url);
            terminal.error().println("Complete the login with your OIDC provider at:\n\n    " + url + "\n");
            terminal.error().flush();
            if (terminal.isStderrTty()) {
                openBrowser(url);
            }
            CallbackListener.Callback callback = listener.await(state, TIMEOUT);
            try {
                String token = redeem(method, nonce, callback);
                callback.respond("Signed in. You can close this window and return to the terminal.");
                return token;
            } catch (LoginException e) {
                callback.respond(String.valueOf(e.getMessage()));
                throw e;
            }
        }
    }

    /** Also ensures that nothing but a web address is passed to the desktop's URL handler. */
    private static String stateOf(String url) throws LoginException {
        try {
            String state = CallbackListener.queryParameters(url).get("state");
            if (state != null && (url.startsWith("https://") || url.startsWith("http://"))) {
                return state;
            }
        } catch (IllegalArgumentException malformed) {
            // Reported below.
        }
        throw new LoginException("Error logging in: the agent returned an invalid AuthURL " + GoQuote.quote(url));
    }

    private String redeem(String method, String nonce, CallbackListener.Callback callback) throws LoginException {
        if (!callback.parameter("error").isEmpty()) {
            String description = callback.parameter("error_description");
            throw new LoginException("Error logging in: the OIDC provider returned "
                    + GoQuote.quote(callback.parameter("error"))
                    + (description.isEmpty() ? "" : ": " + GoQuote.quote(description)));
        }
        return agent.post(
                "/v1/acl/oidc/callback",
                Map.of(
                        "AuthMethod",
                        method,
                        "State",
                        callback.parameter("state"),
                        "Code",
                        callback.parameter("code"),
                        "ClientNonce",
                        nonce),
                "SecretID");
    }

    private void openBrowser(String url) {
        List<String> opener = switch (Platform.current()) {
            case MACOS -> List.of("open", url);
            case WINDOWS -> List.of("rundll32", "url.dll,FileProtocolHandler", url);
            case UNIX -> List.of("xdg-open", url);
        };
        try {
            Programs.startSilently(opener);
        } catch (IOException unavailable) {
            terminal.error().println("Could not start a browser. Open the URL yourself.");
        }
    }
}
