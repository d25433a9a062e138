package dev.praetor.cli.command.troubleshoot;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import java.math.BigDecimal;
import java.util.List;

/** Reads Envoy's admin API. */
record EnvoyAdmin(ConsulClient client) {

    ConfigDump config() throws ClientException {
        Node dump = get(new Target("/config_dump"));
        if (dump.children("configs").isEmpty()) {
            throw new ClientException("The response to /config_dump is not an Envoy configuration");
        }
        return new ConfigDump(dump);
    }

    List<Node> clusterStatuses() throws ClientException {
        return get(new Target("/clusters").with("format", "json")).children("cluster_statuses");
    }

    List<Node> certificates() throws ClientException {
        return get(new Target("/certs")).children("certificates");
    }

    /** Returns the sum of the counters whose names end with {@code name}. */
    long total(String name) throws ClientException {
        Target target = new Target("/stats")
                .with("format", "json")
                .with("type", "Counters")
                .with("filter", name + "$");
        return get(target).children("stats").stream()
                .mapToLong(counter -> new BigDecimal(Fields.number(counter.fields(), "value")).longValue())
                .sum();
    }

    private Node get(Target target) throws ClientException {
        try {
            return new Node(client.get(target).object());
        } catch (ClientException e) {
            throw new ClientException("Failed to read Envoy's admin API: " + e.getMessage()
                    + "\nCheck that Envoy is running and that -envoy-admin-endpoint matches its -admin-bind address.");
        }
    }
}
