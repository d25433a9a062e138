package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.WebResponse;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Logs in to version 2 or 3 of OpenStack's identity service, and finds the compute API in its service catalog. */
final class Keystone {

    private static final Pattern VERSIONED_URL = Pattern.compile("(.*://.+?)/(v[23])(?:\\.[0-9]+)*(?:/.*)?");
    private static final Pattern USABLE_STATUS = Pattern.compile("(?i)stable|current|supported");
    private static final Set<Integer> TOKEN_ISSUED = Set.of(200, 201, 202, 203);

    /** The list of versions has the status Multiple Choices. */
    private static final Set<Integer> VERSIONS_LISTED = Set.of(200, 300);

    private final DiscoverSpec spec;
    private final CloudApi api;
    private final String user;
    private final String password;
    private final String token;
    private final String credentialId;
    private final String credentialSecret;
    private final @Nullable SSLSocketFactory tls;

    record Session(String token, String computeUrl) {
        /** Omits the token. */
        @Override
        public String toString() {
            return "Session";
        }
    }

    Keystone(DiscoverSpec spec, CloudApi api) throws IOException {
        this.spec = spec;
        this.api = api;
        user = setting("user_name", "OS_USERNAME");
        password = api.secret(setting("password", "OS_PASSWORD"));
        token = api.secret(setting("token", "OS_AUTH_TOKEN"));
        credentialId = setting("application_credential_id", "OS_APPLICATION_CREDENTIAL_ID");
        credentialSecret = api.secret(setting("application_credential_secret", "OS_APPLICATION_CREDENTIAL_SECRET"));
        tls = isInsecure() ? KubernetesServer.tls(new byte[0], true, null, api.environment()) : null;
    }

    private boolean isInsecure() throws IOException {
        String value = setting("insecure", "OS_INSECURE");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "1", "t", "true", "y", "yes", "on" -> true;
            case "", "0", "f", "false", "n", "no", "off" -> false;
            default ->
                throw new IOException("insecure or OS_INSECURE must be true or false, not " + GoQuote.quote(value));
        };
    }

    private String setting(String key, String... variables) {
        return spec.get(key, api.environment().variable(variables));
    }

    Session login() throws IOException {
        String configured = setting("auth_url", "OS_AUTH_URL");
        if (configured.isEmpty()) {
            throw new IOException("auth_url or OS_AUTH_URL is required");
        }
        if (credentialId.isEmpty() != credentialSecret.isEmpty()) {
            throw new IOException("set both application_credential_id and application_credential_secret");
        }
        if (credentialId.isEmpty() && (password.isEmpty() ? token : user).isEmpty()) {
            throw new IOException("set user_name and password, a token, or an application credential");
        }
        String url = CloudApi.baseUrl(configured, "");
        Matcher versioned = VERSIONED_URL.matcher(url);
        String root = versioned.matches() ? versioned.group(1) : url;
        String version = versioned.matches() ? versioned.group(2) : newestVersion(root);
        return version.equals("v3") ? loginV3(root) : loginV2(root);
    }

    /** Ignores the links in the list, so that the credentials go only to the configured server. */
    private String newestVersion(String root) throws IOException {
        Call call = get(root + "/", "");
        List<JsonNode> versions =
                CloudApi.parse(call, api.send(call, VERSIONS_LISTED)).list("versions", "values");
        for (String wanted : List.of("v3", "v2")) {
            if (versions.stream()
                    .anyMatch(version -> version.text("id").startsWith(wanted)
                            && USABLE_STATUS.matcher(version.text("status")).matches())) {
                return wanted;
            }
        }
        throw new IOException(call + ": no supported identity API is listed; end auth_url with /v3 or /v2.0");
    }

    private Session loginV3(String root) throws IOException {
        Call call = post(root + "/v3/auth/tokens", authV3());
        WebResponse response = api.send(call, TOKEN_ISSUED);
        String issued = api.secret(response.header("x-subject-token"));
        Map<String, String> urls = new TreeMap<>();
        for (JsonNode endpoint : computeEndpoints(CloudApi.parse(call, response).list("token", "catalog"))) {
            if (endpoint.text("interface").equals("public")) {
                urls.putIfAbsent(endpoint.text("region"), endpoint.text("url"));
                urls.putIfAbsent(endpoint.text("region_id"), endpoint.text("url"));
            }
        }
        return session(call, issued, urls);
    }

    private Map<String, ?> authV3() throws IOException {
        if (!credentialId.isEmpty()) {
            // An application credential belongs to a project, and Keystone rejects a scope with it.
            return Map.of(
                    "identity",
                    identity("application_credential", Map.of("id", credentialId, "secret", credentialSecret)));
        }
        Map<String, ?> identity = password.isEmpty()
                ? identity("token", Map.of("id", token))
                : identity("password", Map.of("user", Map.of("name", user, "password", password, "domain", domain())));
        return Map.of("identity", identity, "scope", Map.of("project", Map.of("id", project())));
    }

    private static Map<String, ?> identity(String method, Map<String, ?> proof) {
        return Map.of("methods", List.of(method), method, proof);
    }

    /** Returns the user's domain. Either key takes precedence over all variables. */
    private Map<String, String> domain() {
        boolean inEntry =
                !spec.get("domain_id").isEmpty() || !spec.get("domain_name").isEmpty();
        CloudEnvironment environment = api.environment();
        String id = inEntry ? spec.get("domain_id") : environment.variable("OS_DOMAIN_ID");
        String name = inEntry ? spec.get("domain_name") : environment.variable("OS_DOMAIN_NAME");
        if (id.isEmpty() && name.isEmpty()) {
            id = environment.variable("OS_USER_DOMAIN_ID");
            name = environment.variable("OS_USER_DOMAIN_NAME");
        }
        return id.isEmpty() && !name.isEmpty() ? Map.of("name", name) : Map.of("id", id.isEmpty() ? "default" : id);
    }

    private Session loginV2(String root) throws IOException {
        if (!credentialId.isEmpty()) {
            throw new IOException("an application credential needs version 3 of the identity API; check auth_url");
        }
        Call call = post(
                root + "/v2.0/tokens",
                password.isEmpty()
                        ? Map.of("tenantId", project(), "token", Map.of("id", token))
                        : Map.of(
                                "tenantId",
                                project(),
                                "passwordCredentials",
                                Map.of("username", user, "password", password)));
        JsonNode access = CloudApi.parse(call, api.send(call, TOKEN_ISSUED)).get("access");
        Map<String, String> urls = new TreeMap<>();
        computeEndpoints(access.list("serviceCatalog"))
                .forEach(endpoint -> urls.putIfAbsent(endpoint.text("region"), endpoint.text("publicURL")));
        return session(call, api.secret(access.text("token", "id")), urls);
    }

    private static List<JsonNode> computeEndpoints(List<JsonNode> catalog) {
        return catalog.stream()
                .filter(service -> service.text("type").equals("compute"))
                .flatMap(service -> service.list("endpoints").stream())
                .toList();
    }

    /** @param urls the public compute endpoints by region */
    private Session session(Call login, String issued, Map<String, String> urls) throws IOException {
        if (issued.isEmpty()) {
            throw new IOException(login + ": the response has no token");
        }
        String configured = setting("region", "OS_REGION_NAME");
        String region = configured.isEmpty() ? "RegionOne" : configured;
        String url = urls.getOrDefault(region, "");
        if (url.isEmpty()) {
            urls.remove("");
            throw new IOException("the service catalog has no public compute endpoint in region "
                    + GoQuote.quote(region)
                    + (urls.isEmpty() ? "" : "; set region to one of " + String.join(", ", urls.keySet())));
        }
        return new Session(issued, CloudApi.baseUrl(url, ""));
    }

    private String project() throws IOException {
        String given = setting("project_id", "OS_PROJECT_ID", "OS_TENANT_ID");
        if (!given.isEmpty()) {
            return given;
        }
        String url = CloudApi.baseUrl(spec.get("metadata_url"), "http://169.254.169.254")
                + "/openstack/latest/meta_data.json";
        try {
            String own =
                    api.json(new Call("GET", url, Map.of(), "", true, null, "")).text("project_id");
            if (own.isEmpty()) {
                throw new IOException("its response has no project_id");
            }
            return own;
        } catch (IOException failure) {
            throw new IOException(
                    "project_id is not set, and the metadata service failed: " + failure.getMessage(), failure);
        }
    }

    /** @param authToken empty for an anonymous request */
    Call get(String url, String authToken) {
        Map<String, List<String>> headers = new HashMap<>(Map.of("Accept", List.of("application/json")));
        if (!authToken.isEmpty()) {
            headers.put("X-Auth-Token", List.of(authToken));
        }
        return new Call("GET", url, headers, "", false, tls, "");
    }

    private Call post(String url, Map<String, ?> auth) {
        List<String> json = List.of("application/json");
        String body = new String(JsonWriter.encode(Map.of("auth", auth), Codecs.ANY), UTF_8);
        return new Call("POST", url, Map.of("Accept", json, "Content-Type", json), body, false, tls, "");
    }
}
