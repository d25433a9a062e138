package dev.praetor.server.auth.method;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code aws-iam} auth method (semantics.md 11.11). The client submits a signed identity request, which this server
 * sends to AWS to learn the client's user or role.
 */
record AwsMethod(AwsSettings settings, AwsApi api) implements AuthMethod {

    private static final String SERVER_ID = "X-Consul-IAM-ServerID";

    static AwsMethod of(Map<String, @Nullable Object> config, MethodTools tools) throws MethodException {
        AwsSettings settings = AwsSettings.of(config);
        return new AwsMethod(settings, new AwsApi(settings, tools));
    }

    @Override
    public Identity login(String bearerToken) throws MethodException {
        AwsToken token = AwsToken.parse(bearerToken, settings);
        checkServerId(token.identity());
        AwsApi.Caller caller = api.fetchCaller(token.identity());
        Arn arn = Arn.parse(caller.arn());
        // For an assumed role, the session name follows the colon.
        String id = caller.userId().split(":", 2)[0];
        SignedRequest entityRequest = token.entity();
        if (entityRequest == null) {
            settings.checkTrusted(arn.canonical());
            return identity(settings, arn.canonical(), arn.name(), id, caller.account(), "", Map.of());
        }
        checkServerId(entityRequest);
        AwsApi.Entity entity = api.entity(entityRequest, token.entityAction());
        if (!entity.id().equals(id)) {
            // Only the first response identifies the signer. The second request could name any entity.
            throw new MethodException("unique id mismatch in login token");
        }
        settings.checkTrusted(entity.arn());
        return identity(settings, arn.canonical(), arn.name(), id, caller.account(), entity.path(), entity.tags());
    }

    private void checkServerId(SignedRequest request) throws MethodException {
        if (!settings.serverId().isEmpty()) {
            request.checkSignedHeader(SERVER_ID, settings.serverId());
        }
    }

    @Override
    public Identity emptyIdentity() {
        return emptyIdentity(settings);
    }

    static Identity emptyIdentity(AwsSettings settings) {
        return identity(settings, "", "", "", "", "", Map.of());
    }

    /** The subject is an ARN without a session name, which the caller chooses when it assumes a role. */
    private static Identity identity(
            AwsSettings settings,
            String subject,
            String name,
            String id,
            String account,
            String path,
            Map<String, String> allTags) {
        Map<String, String> tags = new HashMap<>();
        settings.tags().forEach(tag -> tags.put(tag, allTags.getOrDefault(tag, "")));
        Map<String, String> projected = new HashMap<>(Map.of(
                SelectorNames.ENTITY_NAME, name, SelectorNames.ENTITY_ID, id, SelectorNames.ACCOUNT_ID, account));
        Map<String, @Nullable Object> selectable = new HashMap<>(projected);
        selectable.put(SelectorNames.ENTITY_PATH, path);
        selectable.put(SelectorNames.ENTITY_TAGS, tags);
        if (settings.entityDetails()) {
            projected.put(SelectorNames.ENTITY_PATH, path);
            tags.forEach((tag, value) -> projected.put(SelectorNames.ENTITY_TAGS + "." + tag, value));
        }
        return new Identity(subject, "", selectable, projected);
    }
}
