package dev.praetor.server.endpoint.praetor;

import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.endpoint.ShellWord;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Builds commands that permanently remove a node or service and can be run from any machine. Pure. */
final class RemoveCommand {

    private RemoveCommand() {}

    /**
     * @param serviceId empty for the whole node, which only the HTTP API can remove
     */
    static String of(String node, String serviceId) {
        if (!serviceId.isEmpty()) {
            return "praetor services deregister -node=" + ShellWord.of(node) + " -id=" + ShellWord.of(serviceId);
        }
        JsonWriter json = new JsonWriter();
        json.any(Map.of("Node", node));
        return "curl -X PUT -d " + ShellWord.of(new String(json.toByteArray(), StandardCharsets.UTF_8))
                + " http://127.0.0.1:8500/v1/praetor/remove";
    }
}
