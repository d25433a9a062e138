package dev.praetor.agent.discover;

import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.text.RedactedUrl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds Azure network interfaces by tag, or those of a virtual machine scale set. */
final class AzureProvider {

    private static final String MANAGEMENT = "https://management.azure.com";

    private final DiscoverSpec spec;
    private final CloudApi api;
    private final CloudEnvironment environment;
    private final String base;
    private final String tagName;

    AzureProvider(DiscoverSpec spec, CloudApi api) {
        this.spec = spec;
        this.api = api;
        environment = api.environment();
        base = CloudApi.baseUrl(spec.get("endpoint"), MANAGEMENT);
        tagName = spec.get("tag_name", spec.get("tag_key"));
    }

    List<String> addresses() throws IOException {
        String collection = collection();
        String first = base + "/subscriptions/" + CloudApi.encode(subscription()) + collection;
        String accessToken = api.accessToken(tokenRequest());
        List<String> addresses = new ArrayList<>();
        CloudApi.forEachPage(link -> {
            JsonNode page = api.json(Call.get(link.isEmpty() ? first : requireSameOrigin(link), accessToken));
            page.list("value").stream()
                    .filter(this::isSelected)
                    .flatMap(nic -> nic.list("properties", "ipConfigurations").stream())
                    .forEach(ip -> addresses.add(ip.text("properties", "privateIPAddress")));
            return page.text("nextLink");
        });
        return addresses;
    }

    /** Returns the path of the interfaces below the subscription. */
    private String collection() throws IOException {
        String tagValue = spec.get("tag_value");
        String group = spec.get("resource_group");
        String scaleSet = spec.get("vm_scale_set");
        if (!tagName.isEmpty() && !tagValue.isEmpty() && group.isEmpty() && scaleSet.isEmpty()) {
            return "/providers/Microsoft.Network/networkInterfaces?api-version=2023-09-01";
        }
        if (tagName.isEmpty() && tagValue.isEmpty() && !group.isEmpty() && !scaleSet.isEmpty()) {
            return "/resourceGroups/" + CloudApi.encode(group) + "/providers/Microsoft.Compute/virtualMachineScaleSets/"
                    + CloudApi.encode(scaleSet) + "/networkInterfaces?api-version=2018-10-01";
        }
        throw new IOException("set either tag_name and tag_value, or resource_group and vm_scale_set");
    }

    /** Azure's tag names ignore case, and their values do not. */
    private boolean isSelected(JsonNode nic) {
        return tagName.isEmpty()
                || nic.fields("tags").entrySet().stream()
                        .anyMatch(tag -> tag.getKey().equalsIgnoreCase(tagName)
                                && tag.getValue().text().equals(spec.get("tag_value")));
    }

    /** The token must not follow a link to another server. Azure's links may spell out the default port. */
    private String requireSameOrigin(String link) throws IOException {
        if (!origin(link).equalsIgnoreCase(origin(base))) {
            throw new IOException("nextLink points to another server: " + RedactedUrl.of(origin(link)));
        }
        return link;
    }

    private static String origin(String url) {
        int path = url.indexOf('/', url.indexOf("://") + "://".length());
        String origin = path < 0 ? url : url.substring(0, path);
        return origin.startsWith("https://") ? origin.replaceFirst(":443$", "") : origin;
    }

    private String subscription() throws IOException {
        String given =
                spec.get("subscription_id", environment.variable("ARM_SUBSCRIPTION_ID", "AZURE_SUBSCRIPTION_ID"));
        if (!given.isEmpty()) {
            return given;
        }
        try {
            return api.send(metadata(
                            "instance/compute/subscriptionId", Map.of("api-version", "2021-02-01", "format", "text")))
                    .text()
                    .strip();
        } catch (IOException failure) {
            throw new IOException(
                    "subscription_id is not set, and the metadata service failed: " + failure.getMessage(), failure);
        }
    }

    /** Uses a client secret, a workload identity or the machine's managed identity, in that order. */
    private Call tokenRequest() throws IOException {
        String tenant = spec.get("tenant_id", environment.variable("ARM_TENANT_ID", "AZURE_TENANT_ID"));
        String client = spec.get("client_id", environment.variable("ARM_CLIENT_ID", "AZURE_CLIENT_ID"));
        String secret = api.secret(
                spec.get("secret_access_key", environment.variable("ARM_CLIENT_SECRET", "AZURE_CLIENT_SECRET")));
        String federatedFile = environment.variable("AZURE_FEDERATED_TOKEN_FILE");
        if (secret.isEmpty() && federatedFile.isEmpty()) {
            return metadata(
                    "identity/oauth2/token",
                    Map.of("api-version", "2018-02-01", "resource", base + "/", "client_id", client));
        }
        if (tenant.isEmpty() || client.isEmpty()) {
            throw new IOException("tenant_id and client_id are required with a client secret or a workload identity");
        }
        Map<String, String> form = new HashMap<>(
                Map.of("grant_type", "client_credentials", "client_id", client, "scope", base + "/.default"));
        if (secret.isEmpty()) {
            form.put("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer");
            form.put("client_assertion", api.readSecret(Path.of(federatedFile)));
        } else {
            form.put("client_secret", secret);
        }
        String authority = CloudApi.baseUrl(environment.variable("AZURE_AUTHORITY_HOST"), "login.microsoftonline.com");
        return Call.postForm(authority + "/" + CloudApi.encode(tenant) + "/oauth2/v2.0/token", form);
    }

    private Call metadata(String path, Map<String, String> query) {
        String host =
                CloudApi.baseUrl(environment.variable("AZURE_POD_IDENTITY_AUTHORITY_HOST"), "http://169.254.169.254");
        return Call.metadata(
                "GET",
                host + "/metadata/" + path + "?" + CloudApi.query(query),
                CloudApi.AZURE_METADATA_HEADER,
                "true");
    }
}
