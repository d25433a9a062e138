package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Config of an {@code aws-iam} auth method.
 *
 * @param principals the ARNs that may log in; with {@code entityDetails}, an ARN may end in {@code *}
 * @param entityDetails whether to also fetch the role or user, for its path and tags
 * @param tags the tags available to binding rules
 * @param serverId the server ID that requests must be signed with; empty to accept any
 * @param retries the number of retries for a failed request
 * @param stsEndpoint the endpoint for {@code GetCallerIdentity}; {@code null} for the AWS default
 * @param iamEndpoint the endpoint for {@code GetRole} and {@code GetUser}; {@code null} for the AWS default
 * @param allowedHeaders additional {@code X-Amz-…} headers that a request may carry
 */
record AwsSettings(
        List<String> principals,
        boolean entityDetails,
        List<String> tags,
        String serverId,
        long retries,
        @Nullable Url stsEndpoint,
        @Nullable Url iamEndpoint,
        List<String> allowedHeaders) {

    /**
     * @throws MethodException with Consul's message
     */
    static AwsSettings of(Map<String, @Nullable Object> config) throws MethodException {
        ConfigReader reader = new ConfigReader(config);
        List<String> principals = reader.strings("BoundIAMPrincipalARNs");
        boolean entityDetails = reader.flag("EnableIAMEntityDetails");
        List<String> tags = reader.strings("IAMEntityTags");
        String serverId = reader.string("ServerIDHeaderValue");
        long retries = reader.integer("MaxRetries", "int");
        String stsEndpoint = reader.string("STSEndpoint");
        String iamEndpoint = reader.string("IAMEndpoint");
        List<String> allowedHeaders = reader.strings("AllowedSTSHeaderValues");
        reader.finish();
        if (principals.isEmpty()) {
            throw new MethodException("BoundIAMPrincipalARNs is required and must have at least 1 entry");
        }
        for (String principal : principals) {
            checkPrincipal(principal, entityDetails);
        }
        if (!tags.isEmpty() && !entityDetails) {
            throw new MethodException("Must set EnableIAMEntityDetails=true to use IAMUserTags");
        }
        return new AwsSettings(
                principals,
                entityDetails,
                tags,
                serverId,
                retries,
                endpoint("STSEndpoint", stsEndpoint),
                endpoint("IAMEndpoint", iamEndpoint),
                allowedHeaders);
    }

    private static void checkPrincipal(String principal, boolean entityDetails) throws MethodException {
        int star = principal.indexOf('*');
        if (star >= 0 && !entityDetails) {
            throw new MethodException("Must set EnableIAMEntityDetails=true to use wildcards in BoundIAMPrincipalARNs");
        }
        if (star >= 0 && star < principal.length() - 1) {
            throw new MethodException("Only one wildcard is allowed at the end of the bound IAM principal ARN");
        }
        String[] parts = principal.split(":", 6);
        if (parts.length < 6
                || !parts[0].equals("arn")
                || !List.of("iam", "sts").contains(parts[2])) {
            throw new MethodException("Invalid principal ARN: " + GoQuote.quote(principal));
        }
    }

    private static @Nullable Url endpoint(String name, String url) throws MethodException {
        try {
            return url.isEmpty() ? null : parseAbsoluteUrl(url);
        } catch (MethodException malformed) {
            throw new MethodException(name + " is invalid: " + malformed.text());
        }
    }

    /**
     * @throws MethodException with Consul's message if the URL lacks a scheme or host
     */
    static Url parseAbsoluteUrl(String text) throws MethodException {
        Url url = MethodUrls.parse(text);
        if (url.scheme().isEmpty() || url.authority().isEmpty()) {
            throw new MethodException("url is invalid: " + GoQuote.quote(Url.redacted(text)));
        }
        return url;
    }

    /**
     * @throws MethodException with Consul's message if the principal is not trusted
     */
    void checkTrusted(String arn) throws MethodException {
        for (String principal : principals) {
            boolean matchesWildcard = entityDetails
                    && principal.endsWith("*")
                    && arn.startsWith(principal.substring(0, principal.length() - 1));
            if (matchesWildcard || principal.equals(arn)) {
                return;
            }
        }
        throw new MethodException("IAM principal " + arn + " is not trusted");
    }
}
