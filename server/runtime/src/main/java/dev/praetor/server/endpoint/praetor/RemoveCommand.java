package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.text.ShellWord;
import dev.praetor.model.wire.JsonWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Builds commands that permanently remove a node or service. They name the datacenter, so they can be sent to an agent
 * in any datacenter, and they take the token, the agent's address and its CA from the CLI's variables. Pure.
 */
final class RemoveCommand {

    private RemoveCommand() {}

    /**
     * @param serviceId empty for the whole node, which only the HTTP API can remove
     */
    static String of(String datacenter, String node, String serviceId) {
        if (!serviceId.isEmpty()) {
            return "praetor services deregister -datacenter=" + ShellWord.of(datacenter) + " -node="
                    + ShellWord.of(node) + " -id=" + ShellWord.of(serviceId);
        }
        JsonWriter json = new JsonWriter();
        json.any(Map.of("Node", node));
        // The shell's built-in echo keeps the token out of process arguments, which other users can read.
        return "echo \"X-Consul-Token: $(cat \"$CONSUL_HTTP_TOKEN_FILE\" 2>/dev/null || echo \"$CONSUL_HTTP_TOKEN\")\""
                + " | CURL_CA_BUNDLE=\"${CONSUL_CACERT:-$CURL_CA_BUNDLE}\" curl -X PUT -H @- -d "
                + ShellWord.of(new String(json.toByteArray(), StandardCharsets.UTF_8))
                + " \"$(echo \"${CONSUL_HTTP_ADDR:-127.0.0.1:8500}\" | cut -d, -f1)/v1/praetor/remove?dc="
                + URLEncoder.encode(datacenter, StandardCharsets.UTF_8) + "\"";
    }
}
