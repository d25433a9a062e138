package dev.praetor.agent.discover;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the running, ready pods that match the selectors. */
final class KubernetesProvider {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final String PORT_ANNOTATION = "consul.hashicorp.com/auto-join-port";
    private static final String PAGE_SIZE = "100";
    private static final int MAX_PORT = 65_535;

    private final DiscoverSpec spec;
    private final CloudApi api;
    private final boolean hostNetwork;

    KubernetesProvider(DiscoverSpec spec, CloudApi api) throws IOException {
        this.spec = spec;
        this.api = api;
        hostNetwork = switch (spec.get("host_network")) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "", "0", "f", "F", "false", "FALSE", "False" -> false;
            default ->
                throw new IOException(
                        "host_network must be true or false, not " + GoQuote.quote(spec.get("host_network")));
        };
    }

    /** An expired page token (410) fails the attempt, and the next one starts over, as the API requires. */
    List<String> addresses() throws IOException {
        KubernetesServer server = server();
        String path = "/api/v1/namespaces/" + CloudApi.encode(spec.get("namespace", "default")) + "/pods?";
        List<String> addresses = new ArrayList<>();
        CloudApi.forEachPage(token -> {
            JsonNode page = api.json(server.get(path
                    + CloudApi.query(Map.of(
                            "labelSelector",
                            spec.get("label_selector"),
                            "fieldSelector",
                            spec.get("field_selector"),
                            "limit",
                            PAGE_SIZE,
                            "continue",
                            token))));
            page.list("items").stream()
                    .filter(KubernetesProvider::isReady)
                    .map(this::address)
                    .forEach(addresses::add);
            return page.text("metadata", "continue");
        });
        return addresses;
    }

    private KubernetesServer server() throws IOException {
        CloudEnvironment environment = api.environment();
        if (!spec.get("kubeconfig").isEmpty()) {
            return new Kubeconfig(List.of(Path.of(spec.get("kubeconfig"))), api).server();
        }
        List<Path> files = Arrays.stream(environment.variable("KUBECONFIG").split(File.pathSeparator, -1))
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .filter(Files::exists)
                .toList();
        if (!files.isEmpty()) {
            return new Kubeconfig(files, api).server();
        }
        Path inHome = environment.homeFile(".kube/config");
        return inHome == null ? KubernetesServer.inCluster(api) : new Kubeconfig(List.of(inHome), api).server();
    }

    /** A running pod without a {@code Ready} condition counts as ready. */
    private static boolean isReady(JsonNode pod) {
        return pod.text("status", "phase").equals("Running")
                && pod.list("status", "conditions").stream()
                        .filter(condition -> condition.text("type").equals("Ready"))
                        .allMatch(condition -> condition.text("status").equals("True"));
    }

    /** Returns an empty string for a pod without a usable address. */
    private String address(JsonNode pod) {
        String ip = pod.text("status", hostNetwork ? "hostIP" : "podIP");
        String annotation = pod.text("metadata", "annotations", PORT_ANNOTATION);
        if (ip.isEmpty() || annotation.isEmpty()) {
            return ip;
        }
        String port = pod.list("spec", "containers").stream()
                .flatMap(container -> container.list("ports").stream())
                .filter(declared -> declared.text("name").equals(annotation))
                .map(declared -> declared.text(hostNetwork ? "hostPort" : "containerPort"))
                .filter(KubernetesProvider::isPort)
                .findFirst()
                .orElse(annotation);
        if (isPort(port)) {
            return GoHostPort.join(ip, port);
        }
        LOG.atWarn()
                .addKeyValue("pod", pod.text("metadata", "name"))
                .addKeyValue("value", Excerpt.of(annotation))
                .log("Skipping a pod whose " + PORT_ANNOTATION
                        + " is neither a port number nor the name of an exposed port");
        return "";
    }

    private static boolean isPort(String text) {
        return text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= MAX_PORT;
    }
}
