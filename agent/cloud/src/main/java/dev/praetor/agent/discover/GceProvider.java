package dev.praetor.agent.discover;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.go.GoQuote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds Compute Engine instances by network tag or label, with one listing for all zones. */
final class GceProvider {

    private static final String FIELDS =
            "nextPageToken,items/*/instances(status,tags/items,labels,networkInterfaces/networkIP)";
    private static final Set<String> STOPPED = Set.of("STOPPING", "STOPPED", "SUSPENDING", "SUSPENDED", "TERMINATED");

    private final DiscoverSpec spec;
    private final CloudApi api;

    GceProvider(DiscoverSpec spec, CloudApi api) {
        this.spec = spec;
        this.api = api;
    }

    List<String> addresses() throws IOException {
        if (spec.get("label_key").isEmpty() && spec.get("label_value").isEmpty()) {
            spec.require("tag_value");
        } else {
            spec.require("label_key");
            spec.require("label_value");
        }
        Pattern zones = zonePattern();
        GoogleCredentials credentials = new GoogleCredentials(api);
        String project = spec.get("project_name").isEmpty() ? credentials.instanceProject() : spec.get("project_name");
        String accessToken = credentials.accessToken(spec.get("credentials_file"));
        String url = CloudApi.baseUrl(spec.get("endpoint"), "compute.googleapis.com") + "/compute/v1/projects/"
                + CloudApi.encode(project) + "/aggregated/instances?";
        List<String> addresses = new ArrayList<>();
        CloudApi.forEachPage(token -> {
            // With partial success, an unreachable zone does not hide the servers in the others.
            String query = CloudApi.query(Map.of("fields", FIELDS, "returnPartialSuccess", "true", "pageToken", token));
            JsonNode page = api.json(Call.get(url + query, accessToken));
            page.fields("items").forEach((scope, zone) -> {
                if (zones.matches(scope.substring(scope.indexOf('/') + 1))) {
                    zone.list("instances").stream()
                            .filter(this::isSelected)
                            .flatMap(instance ->
                                    instance.list("networkInterfaces").stream().limit(1))
                            .forEach(primary -> addresses.add(primary.text("networkIP")));
                }
            });
            return page.text("nextPageToken");
        });
        return addresses;
    }

    private Pattern zonePattern() throws IOException {
        String pattern = spec.get("zone_pattern", ".*");
        try {
            return Pattern.compile(pattern);
        } catch (PatternSyntaxException malformed) {
            throw new IOException(
                    "invalid zone_pattern " + GoQuote.quote(pattern) + ": " + malformed.getDescription(), malformed);
        }
    }

    private boolean isSelected(JsonNode instance) {
        String tag = spec.get("tag_value");
        String label = spec.get("label_key");
        return !STOPPED.contains(instance.text("status"))
                && (tag.isEmpty()
                        || instance.list("tags", "items").stream()
                                .anyMatch(item -> item.text().equals(tag)))
                && (label.isEmpty() || instance.text("labels", label).equals(spec.get("label_value")));
    }
}
