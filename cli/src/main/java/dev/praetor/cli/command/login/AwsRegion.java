package dev.praetor.cli.command.login;

import dev.praetor.agent.aws.AwsCaller;
import dev.praetor.cli.terminal.Terminal;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * The AWS region and STS endpoint to use.
 *
 * @param name the region to sign requests for
 * @param endpoint ends with a slash
 */
record AwsRegion(String name, URI endpoint) {

    /**
     * Resolves the region from the flag, then the AWS environment variables, then the profile.
     *
     * @param endpoint a custom STS endpoint, or empty for the default
     */
    static AwsRegion of(String regionFlag, String endpoint, String profile, Terminal terminal) throws LoginException {
        String region = regionFlag;
        for (String variable : new String[] {"AWS_REGION", "AWS_DEFAULT_REGION"}) {
            region = region.isEmpty() ? terminal.variable(variable) : region;
        }
        region = region.isEmpty() ? AwsCaller.profileRegion(profile) : region;
        if (region.isBlank()) {
            throw new LoginException(
                    "Error with aws-iam auth method: no AWS region found: set -aws-region, the environment "
                            + "variable AWS_REGION, or region in ~/.aws/config");
        }
        boolean isGlobal = region.equals("aws-global");
        String defaultUrl = "https://sts." + (isGlobal ? "" : region + ".") + "amazonaws.com"
                + (region.startsWith("cn-") ? ".cn" : "");
        String url = endpoint.isEmpty() ? defaultUrl : endpoint;
        try {
            // The SDK signs the host without a default port, and servers send it as the token spells it.
            URI uri = new URI((url.endsWith("/") ? url : url + "/")
                    .replaceFirst("^(?:(https://[^/]+):443|(http://[^/]+):80)/", "$1$2/"));
            if (uri.getHost() == null || !url.matches("(?i)https?://.*")) {
                throw new URISyntaxException(url, "not an HTTP URL");
            }
            return new AwsRegion(isGlobal ? "us-east-1" : region, uri);
        } catch (URISyntaxException e) {
            throw new LoginException("Error with aws-iam auth method: " + url + " is not a valid URL");
        }
    }
}
