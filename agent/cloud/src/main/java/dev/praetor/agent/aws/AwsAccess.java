package dev.praetor.agent.aws;

/**
 * How to authenticate to AWS. Empty strings are unset. Without a key or a token file, {@link CredentialSources} applies.
 *
 * @param roleArn a role to assume with the key, the web identity token or the selected source
 * @param stsEndpoint the URL of the service that grants roles
 */
public record AwsAccess(
        String accessKeyId,
        String secretAccessKey,
        String sessionToken,
        String roleArn,
        String roleSessionName,
        String webIdentityTokenFile,
        String stsEndpoint) {

    /** Uses a key, or the configured source if the key is empty. */
    public static AwsAccess ofKey(String accessKeyId, String secretAccessKey, String sessionToken) {
        return new AwsAccess(accessKeyId, secretAccessKey, sessionToken, "", "", "", "");
    }

    public boolean hasKey() {
        return !accessKeyId.isEmpty() && !secretAccessKey.isEmpty();
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "AwsAccess[roleArn=" + roleArn + "]";
    }
}
