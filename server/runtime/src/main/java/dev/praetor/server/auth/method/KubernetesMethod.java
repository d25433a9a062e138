package dev.praetor.server.auth.method;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@code kubernetes} auth method (semantics.md 11.11). The API server identifies the service account that owns a
 * token. An annotation on the account can override the service name.
 */
record KubernetesMethod(KubernetesApi api) implements AuthMethod {

    static final Identity EMPTY_IDENTITY = identity("", "", "", "");

    private static final String SERVICE_NAME = "consul.hashicorp.com/service-name";

    static KubernetesMethod of(Map<String, @Nullable Object> config, MethodTools tools) throws MethodException {
        return new KubernetesMethod(KubernetesApi.of(config, tools));
    }

    @Override
    public Identity login(String bearerToken) throws MethodException {
        try {
            SignedToken.parse(bearerToken);
        } catch (MethodException malformed) {
            throw new MethodException("failed to parse and validate JWT: " + malformed.text());
        }
        Map<?, ?> status = object(api.review(bearerToken), "status");
        String error = text(status, "error");
        if (!error.isEmpty()) {
            throw new MethodException("lookup failed: " + error);
        }
        if (!Boolean.TRUE.equals(status.get("authenticated"))) {
            throw new MethodException("lookup failed: service account jwt not valid");
        }
        Map<?, ?> user = object(status, "user");
        String[] name = text(user, "username").split(":", -1);
        if (name.length != 4) {
            throw new MethodException("lookup failed: unexpected username format");
        }
        if (!name[0].equals("system") || !name[1].equals("serviceaccount")) {
            throw new MethodException("lookup failed: username returned is not a service account");
        }
        // The subject is the account's own name, because whoever may edit an account can choose its annotation.
        return identity(name[2] + "/" + name[3], name[2], serviceName(name[2], name[3]), text(user, "uid"));
    }

    private String serviceName(String namespace, String account) throws MethodException {
        Map<?, ?> found;
        try {
            found = api.serviceAccount(namespace, account);
        } catch (MethodException failed) {
            throw new MethodException("annotation lookup failed: " + failed.text());
        }
        Map<?, ?> annotations = object(object(found, "metadata"), "annotations");
        return annotations.containsKey(SERVICE_NAME) ? text(annotations, SERVICE_NAME) : account;
    }

    private static Map<?, ?> object(Map<?, ?> parent, String name) {
        return parent.get(name) instanceof Map<?, ?> map ? map : Map.of();
    }

    private static String text(Map<?, ?> parent, String name) {
        return parent.get(name) instanceof String text ? text : "";
    }

    @Override
    public Identity emptyIdentity() {
        return EMPTY_IDENTITY;
    }

    private static Identity identity(String subject, String namespace, String name, String uid) {
        Map<String, String> account = Map.of("namespace", namespace, "name", name, "uid", uid);
        Map<String, String> projected = new TreeMap<>();
        account.forEach((field, value) -> projected.put(SelectorNames.SERVICE_ACCOUNT + "." + field, value));
        return new Identity(subject, "", Map.of(SelectorNames.SERVICE_ACCOUNT, account), projected);
    }
}
