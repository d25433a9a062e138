package dev.praetor.cli.command.login;

import dev.praetor.agent.aws.AwsAccess;
import dev.praetor.agent.aws.AwsCaller;
import dev.praetor.agent.aws.AwsSdk;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.time.Clock;

/** The flags for building a bearer token from AWS credentials. */
final class AwsFlags {

    private static final String AWS_ONLY_SUFFIX = " Only for aws-iam.";

    private final Setting<Boolean> autoBearerToken;
    private final Setting<Boolean> includeEntity;
    private final Setting<String> endpoint;
    private final Setting<String> region;
    private final Setting<String> serverId;
    private final Setting<String> keyId;
    private final Setting<String> secretKey;
    private final Setting<String> sessionToken;

    AwsFlags(FlagSet flags) {
        autoBearerToken = flags.bool(
                "aws-auto-bearer-token",
                "Signs a bearer token for an AWS IAM auth method, with the credentials in the -aws flags or the"
                        + " environment."
                        + AWS_ONLY_SUFFIX);
        includeEntity = flags.bool(
                "aws-include-entity", "Lets the servers look up the caller's IAM role or user." + AWS_ONLY_SUFFIX);
        endpoint = flags.string("aws-sts-endpoint", "", "Overrides the STS endpoint URL." + AWS_ONLY_SUFFIX);
        region = flags.string(
                "aws-region",
                "",
                "AWS region to sign requests for, which must suit -aws-sts-endpoint. Defaults to AWS_REGION."
                        + AWS_ONLY_SUFFIX);
        serverId = flags.string(
                "aws-server-id-header-value",
                "",
                "The auth method's ServerIDHeaderValue, if it has one. It keeps the token from being replayed"
                        + " elsewhere."
                        + AWS_ONLY_SUFFIX);
        keyId = flags.string(
                "aws-access-key-id", "", "Access key ID that belongs to -aws-secret-access-key." + AWS_ONLY_SUFFIX);
        secretKey = flags.string(
                "aws-secret-access-key", "", "Secret key that belongs to -aws-access-key-id." + AWS_ONLY_SUFFIX);
        sessionToken = flags.string(
                "aws-session-token", "", "Session token, if the access key is temporary." + AWS_ONLY_SUFFIX);
    }

    boolean autoBearerToken() {
        return autoBearerToken.get();
    }

    /**
     * Rejects invalid combinations of flags.
     *
     * @param hasFile whether {@code -bearer-token-file} is set
     */
    void check(boolean hasFile) throws LoginException {
        if (!autoBearerToken.get()) {
            if (isAnyGiven()) {
                throw new LoginException("Missing '-aws-auto-bearer-token' flag");
            }
            return;
        }
        if (hasFile) {
            throw new LoginException("Cannot use '-bearer-token-file' flag with '-aws-auto-bearer-token'");
        }
        boolean hasId = !keyId.get().isBlank();
        boolean hasSecret = !secretKey.get().isBlank();
        if (!sessionToken.get().isEmpty() && !hasId && !hasSecret) {
            throw new LoginException("Missing '-aws-access-key-id' and '-aws-secret-access-key' flags");
        }
        if (hasId != hasSecret) {
            throw new LoginException(
                    "Missing '" + (hasId ? "-aws-secret-access-key" : "-aws-access-key-id") + "' flag");
        }
    }

    private boolean isAnyGiven() {
        return includeEntity.get()
                || !(endpoint.get()
                                + region.get()
                                + serverId.get()
                                + keyId.get()
                                + secretKey.get()
                                + sessionToken.get())
                        .isEmpty();
    }

    /** Builds the bearer token. */
    String token(Terminal terminal) throws LoginException {
        try {
            AwsSdk.require();
            String profile = profile(terminal);
            AwsRegion sts = AwsRegion.of(region.get(), endpoint.get(), profile, terminal);
            String customEndpoint =
                    endpoint.get().isEmpty() ? "" : sts.endpoint().toString();
            AwsCaller caller = new AwsCaller(
                    new AwsAccess(keyId.get(), secretKey.get(), sessionToken.get(), "", "", "", customEndpoint),
                    profile,
                    sts.name(),
                    Clock.systemUTC(),
                    "set -aws-access-key-id and -aws-secret-access-key, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,"
                            + " or AWS_PROFILE, or attach a role");
            AwsBearerToken token = new AwsBearerToken(caller, sts, serverId.get());
            return includeEntity.get()
                    ? token.signWith(AwsEntity.of(caller.arn(sts.endpoint(), sts.name())))
                    : token.sign();
        } catch (IOException failure) {
            throw new LoginException("Error with aws-iam auth method: " + failure.getMessage());
        }
    }

    /** Consul also reads {@code AWS_DEFAULT_PROFILE}, which the SDK for Java ignores. */
    private static String profile(Terminal terminal) {
        String name = terminal.variable("AWS_PROFILE");
        name = name.isEmpty() ? terminal.variable("AWS_DEFAULT_PROFILE") : name;
        return name.isEmpty() ? "default" : name;
    }
}
