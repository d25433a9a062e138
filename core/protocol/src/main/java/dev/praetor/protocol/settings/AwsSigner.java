package dev.praetor.protocol.settings;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Proves a server's AWS identity to Vault. The agent supplies it, because the server does not include the AWS SDK. */
public interface AwsSigner {

    AwsSigner NONE = _ -> {
        throw new IOException("this server cannot obtain AWS credentials");
    };

    /**
     * Selects the credentials. Empty strings are unset. Without a key or a file, the server's own identity applies.
     *
     * @param credentialsFile a shared credentials file, from which only the profile's key is used
     * @param stsEndpoint the URL of the service that grants roles
     * @param headers further headers for the signature to cover
     */
    record Settings(
            String accessKey,
            String secretKey,
            String sessionToken,
            String credentialsFile,
            String profile,
            String roleArn,
            String roleSessionName,
            String webIdentityTokenFile,
            String stsEndpoint,
            String region,
            Map<String, String> headers) {

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Settings[roleArn=" + roleArn + "]";
        }
    }

    /** A POST request. Whoever holds it can pose as its signer until the signature expires. */
    record SignedRequest(String url, Map<String, List<String>> headers, String body) {

        /** Omits the headers. */
        @Override
        public String toString() {
            return "SignedRequest[" + url + "]";
        }
    }

    /** Fetches the credentials and signs an {@code sts:GetCallerIdentity} request, without sending it. May block. */
    SignedRequest signIdentityRequest(Settings settings) throws IOException;
}
