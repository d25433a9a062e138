package dev.praetor.agent.aws;

import dev.praetor.base.go.GoQuote;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;

/**
 * Selects the one source of credentials that the environment and the shared files configure.
 *
 * <p>The SDK's default chain tries the next source after any error. With an expired SSO session or an unreachable STS,
 * it ends at the instance role, and the caller silently acts as another identity. Here only the configuration decides,
 * and no source is contacted before the choice is made.
 */
record CredentialSources(ProfileFile files, Sts sts) {

    private static final List<String> SIGN_IN_SETTINGS =
            List.of("sso_session", "sso_start_url", "sso_account_id", "sso_role_name", "login_session");

    /**
     * A selected source.
     *
     * @param name describes it in errors; empty for the instance role, which applies if nothing is configured
     */
    record Source(String name, AwsCredentialsProvider provider) {}

    /** @throws IOException if the first configured source is incomplete or not supported */
    Source select() throws IOException {
        AwsCredentialsProvider key = environmentKey();
        if (key != null) {
            return new Source("the environment", key);
        }
        String tokenFile = setting(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE);
        if (!tokenFile.isEmpty()) {
            String role = setting(SdkSystemSetting.AWS_ROLE_ARN);
            if (role.isEmpty()) {
                throw new IOException("AWS_WEB_IDENTITY_TOKEN_FILE is set without AWS_ROLE_ARN; set both");
            }
            return new Source(
                    "the web identity in AWS_WEB_IDENTITY_TOKEN_FILE",
                    sts.assumeWithWebIdentity(role, setting(SdkSystemSetting.AWS_ROLE_SESSION_NAME), tokenFile));
        }
        SharedProfiles.requireReadable();
        AwsCredentialsProvider profile = profile(sts.profile(), new HashSet<>());
        return profile == null ? machine() : new Source(describe(sts.profile()), profile);
    }

    private Source machine() {
        boolean inContainer = Stream.of(
                        SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI,
                        SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)
                .anyMatch(uri -> !setting(uri).isEmpty());
        return inContainer
                ? new Source("the container role", ContainerCredentialsProvider.create())
                : new Source("", instanceRole());
    }

    private AwsCredentialsProvider instanceRole() {
        return InstanceProfileCredentialsProvider.builder()
                .profileFile(files)
                .profileName(sts.profile())
                .build();
    }

    /**
     * Returns {@code null} if the profile does not exist or has no credential settings.
     *
     * @param dependents the profiles that need this one for their role
     */
    private @Nullable AwsCredentialsProvider profile(String name, Set<String> dependents) throws IOException {
        if (!dependents.add(name)) {
            throw new IOException(describe(name) + " depends on itself through source_profile; remove the cycle");
        }
        Map<String, String> settings =
                files.profile(name).map(Profile::properties).orElse(Map.of());
        String role = settings.get("role_arn");
        if (role == null) {
            for (String key : List.of("source_profile", "credential_source", "web_identity_token_file")) {
                if (settings.containsKey(key)) {
                    throw new IOException(describe(name) + " has " + key + " without role_arn; set both");
                }
            }
            return ownCredentials(name, settings);
        }
        String session = settings.getOrDefault("role_session_name", "");
        String tokenFile = settings.get("web_identity_token_file");
        if (tokenFile != null) {
            return sts.assumeWithWebIdentity(role, session, tokenFile);
        }
        if (settings.containsKey("mfa_serial")) {
            throw unsupported(name, "mfa_serial");
        }
        AssumeRoleRequest.Builder request = Sts.role(role, session).externalId(settings.get("external_id"));
        String seconds = settings.getOrDefault("duration_seconds", "");
        if (seconds.matches("[0-9]{1,9}")) {
            request.durationSeconds(Integer.valueOf(seconds));
        }
        return sts.assume(request, callerOfRole(name, settings, dependents));
    }

    private AwsCredentialsProvider callerOfRole(String name, Map<String, String> settings, Set<String> dependents)
            throws IOException {
        String parent = settings.get("source_profile");
        String source = settings.get("credential_source");
        if (parent != null && source != null) {
            throw new IOException(describe(name) + " has both source_profile and credential_source; remove one");
        }
        if (source != null) {
            return credentialSource(name, source);
        }
        AwsCredentialsProvider caller =
                parent == null || parent.equals(name) ? ownCredentials(name, settings) : profile(parent, dependents);
        if (caller == null && parent != null) {
            throw new IOException(
                    describe(name) + " has the source_profile " + GoQuote.quote(parent) + ", which has no credentials");
        }
        // The result is the profile's role, whoever requests it.
        return caller == null ? machine().provider() : caller;
    }

    private AwsCredentialsProvider credentialSource(String name, String source) throws IOException {
        if (source.equalsIgnoreCase("Ec2InstanceMetadata")) {
            return instanceRole();
        }
        if (source.equalsIgnoreCase("EcsContainer")) {
            return ContainerCredentialsProvider.create();
        }
        // A key in the environment takes precedence over the profile, so that source is always empty here.
        throw new IOException(describe(name) + " has the credential_source " + GoQuote.quote(source)
                + ", which has no credentials; use Ec2InstanceMetadata, EcsContainer or a source_profile");
    }

    @SuppressWarnings("deprecation") // The setting is a command line for a shell, not a list of arguments.
    private static @Nullable AwsCredentialsProvider ownCredentials(String name, Map<String, String> settings)
            throws IOException {
        AwsCredentialsProvider key = key(
                settings.getOrDefault("aws_access_key_id", ""),
                settings.getOrDefault("aws_secret_access_key", ""),
                settings.getOrDefault("aws_session_token", ""),
                "aws_access_key_id and aws_secret_access_key in " + describe(name));
        if (key != null) {
            return key;
        }
        String command = settings.get("credential_process");
        if (command != null) {
            return ProcessCredentialsProvider.builder().command(command).build();
        }
        for (String setting : SIGN_IN_SETTINGS) {
            if (settings.containsKey(setting)) {
                throw unsupported(name, setting);
            }
        }
        return null;
    }

    /** Consul also reads the older names {@code AWS_ACCESS_KEY} and {@code AWS_SECRET_KEY}. */
    private static @Nullable AwsCredentialsProvider environmentKey() throws IOException {
        String id = setting(SdkSystemSetting.AWS_ACCESS_KEY_ID);
        String secret = setting(SdkSystemSetting.AWS_SECRET_ACCESS_KEY);
        return key(
                id.isEmpty() ? AwsClients.variable("AWS_ACCESS_KEY") : id,
                secret.isEmpty() ? AwsClients.variable("AWS_SECRET_KEY") : secret,
                setting(SdkSystemSetting.AWS_SESSION_TOKEN),
                "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }

    /**
     * Returns {@code null} if neither half of a key is set.
     *
     * @param names the settings of the two halves, for the error if one is missing
     */
    static @Nullable AwsCredentialsProvider key(String id, String secret, String sessionToken, String names)
            throws IOException {
        if (id.isBlank() != secret.isBlank()) {
            throw new IOException("only one of " + names + " is set; set both or neither");
        }
        if (id.isBlank()) {
            return null;
        }
        return StaticCredentialsProvider.create(
                sessionToken.isEmpty()
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, sessionToken));
    }

    private static String setting(SdkSystemSetting setting) {
        return setting.getStringValue().orElse("").strip();
    }

    private static String describe(String profile) {
        return "the AWS profile " + GoQuote.quote(profile);
    }

    private static IOException unsupported(String profile, String setting) {
        return new IOException(describe(profile) + " has " + setting + ", which is not supported; set the variables"
                + " from `aws configure export-credentials --format env`, or use a credential_process");
    }
}
