package dev.praetor.cli.command.login;

import dev.praetor.base.tls.SystemCas;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.time.Instant;

/** The flags for building a bearer token from AWS credentials. */
final class AwsFlags {

    private static final String AWS_ONLY_SUFFIX = " [aws-iam only]";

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
                "Construct a bearer token and login to the AWS IAM auth method. This requires AWS credentials. AWS"
                        + " credentials are automatically discovered from standard sources supported by the Go SDK for"
                        + " AWS. Alternatively, explicit credentials can be passed using the -aws-acesss-key-id and"
                        + " -aws-secret-access-key flags." + AWS_ONLY_SUFFIX);
        includeEntity = flags.bool(
                "aws-include-entity",
                "Include a signed request to get the IAM role or IAM user in the bearer token." + AWS_ONLY_SUFFIX);
        endpoint = flags.string("aws-sts-endpoint", "", "URL for AWS STS API calls." + AWS_ONLY_SUFFIX);
        region = flags.string(
                "aws-region",
                "",
                "Region for AWS API calls. If set, should match the region of -aws-sts-endpoint. If not provided, the"
                        + " region will be discovered from standard sources, such as the AWS_REGION environment"
                        + " variable." + AWS_ONLY_SUFFIX);
        serverId = flags.string(
                "aws-server-id-header-value",
                "",
                "If set, an X-Consul-IAM-ServerID header is included in signed AWS API request(s) that form the bearer"
                        + " token. This value must match the server-side configured value for the auth method in order"
                        + " to login. This is optional and helps protect against replay attacks." + AWS_ONLY_SUFFIX);
        keyId = flags.string(
                "aws-access-key-id",
                "",
                "AWS access key id to use. Requires -aws-secret-access-key if specified." + AWS_ONLY_SUFFIX);
        secretKey = flags.string(
                "aws-secret-access-key",
                "",
                "AWS secret access key to use. Requires -aws-access-key-id if specified." + AWS_ONLY_SUFFIX);
        sessionToken = flags.string(
                "aws-session-token",
                "",
                "AWS session token to use. Requires -aws-access-key-id and -aws-secret-access-key if specified."
                        + AWS_ONLY_SUFFIX);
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
        boolean hasId = !keyId.get().isEmpty();
        boolean hasSecret = !secretKey.get().isEmpty();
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
        AwsCredentials keys = keyId.get().isEmpty()
                ? AwsCredentials.fromEnvironment(terminal)
                : new AwsCredentials(keyId.get(), secretKey.get(), sessionToken.get());
        AwsRegion awsRegion = AwsRegion.of(region.get(), endpoint.get(), terminal);
        AwsSigner signer = new AwsSigner(keys, Instant.now());
        AwsBearerToken token = new AwsBearerToken(signer, awsRegion, serverId.get());
        return includeEntity.get()
                ? token.signWith(AwsEntity.of(AwsIdentity.arn(signer, awsRegion, SystemCas.of(terminal.environment()))))
                : token.sign();
    }
}
