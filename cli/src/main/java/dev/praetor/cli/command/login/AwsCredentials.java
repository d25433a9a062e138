package dev.praetor.cli.command.login;

import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;

/**
 * The credentials of an AWS user or role.
 *
 * @param sessionToken empty for long-term credentials
 */
record AwsCredentials(String id, String secret, String sessionToken) {

    /** Loads credentials from environment variables, falling back to the shared AWS credentials and config files. */
    static AwsCredentials fromEnvironment(Terminal terminal) throws LoginException {
        AwsCredentials keys = new AwsCredentials(
                terminal.variable("AWS_ACCESS_KEY_ID"),
                terminal.variable("AWS_SECRET_ACCESS_KEY"),
                terminal.variable("AWS_SESSION_TOKEN"));
        if (keys.isComplete()) {
            return keys;
        }
        for (Map<String, String> profile : List.of(AwsProfile.credentials(terminal), AwsProfile.config(terminal))) {
            AwsCredentials saved = new AwsCredentials(
                    profile.getOrDefault("aws_access_key_id", ""),
                    profile.getOrDefault("aws_secret_access_key", ""),
                    profile.getOrDefault("aws_session_token", ""));
            if (saved.isComplete()) {
                return saved;
            }
        }
        throw new LoginException("Error with aws-iam auth method: no AWS credentials found: set -aws-access-key-id and "
                + "-aws-secret-access-key, the environment variables AWS_ACCESS_KEY_ID and "
                + "AWS_SECRET_ACCESS_KEY, or AWS_PROFILE for a profile in ~/.aws/credentials");
    }

    private boolean isComplete() {
        return !id.isEmpty() && !secret.isEmpty();
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "keys of " + id;
    }
}
