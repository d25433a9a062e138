package dev.praetor.cli.command.catalog;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Table;
import dev.praetor.cli.terminal.EscapingStream;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.NodeInfoCodec;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.verdict.FailingCheck;
import dev.praetor.model.verdict.HealthState;
import dev.praetor.model.wire.Codecs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code catalog instances}: lists the instances of one service or of all, with one request. */
public final class CatalogInstancesCommand implements Command {

    /** Best first. Maintenance explains every other failure. */
    private static final List<HealthState> SEVERITY = List.of(
            HealthState.PASSING,
            HealthState.WARNING,
            HealthState.OTHER_ROLE,
            HealthState.CRITICAL,
            HealthState.MAINTENANCE);

    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = ReportFormat.of(flags);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    private record Row(NodeService service, String node, String nodeAddress, HealthState health) {

        String host() {
            return service.address().isEmpty() ? nodeAddress : service.address();
        }

        Map<String, Object> json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("Service", service.service());
            json.put("ID", service.id());
            json.put("Node", node);
            json.put("Address", host());
            json.put("Port", (long) service.port());
            json.put("Tags", Lists.orEmpty(service.tags()));
            json.put("Health", health.text());
            return json;
        }
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> names = requests.parse(arguments, terminal);
        if (names.size() > 1) {
            return terminal.fail("Too many arguments (expected at most 1, got " + names.size() + ")");
        }
        if (names.contains("")) {
            return terminal.fail("The service name must not be empty");
        }
        ConsulClient agent = requests.connect(terminal);
        List<Row> rows;
        try {
            AgentResponse response = agent.get(requests.read(
                    names.isEmpty()
                            ? new Target("/v1/internal/ui/nodes")
                            : new Target("/v1/health/service/", names.getFirst()),
                    terminal));
            rows = names.isEmpty() ? ofNodes(response) : ofService(response);
            AclFiltering.of(agent, response).report(Listing.INSTANCES, terminal);
        } catch (ClientException e) {
            return terminal.fail("Error listing instances: " + e.getMessage());
        }
        rows.sort(Comparator.comparing((Row row) -> row.service().service())
                .thenComparing(Row::node)
                .thenComparing(row -> row.service().id()));
        if (format.isJson()) {
            format.printJson(rows.stream().map(Row::json).toList(), terminal);
        } else if (rows.isEmpty()) {
            CatalogRequests.reportEmpty("instances", terminal);
        } else {
            terminal.out().print(table(rows).withCells(EscapingStream::oneLine));
        }
        return 0;
    }

    private static List<Row> ofService(AgentResponse response) throws ClientException {
        List<Row> rows = new ArrayList<>();
        for (CheckServiceNode entry : Lists.orEmpty(response.decode(Codecs.list(CheckServiceNodeCodec.INSTANCE)))) {
            if (entry.node() != null && entry.service() != null) {
                add(rows, entry.node().node(), entry.node().address(), List.of(entry.service()), entry.checks());
            }
        }
        return rows;
    }

    private static List<Row> ofNodes(AgentResponse response) throws ClientException {
        List<Row> rows = new ArrayList<>();
        for (NodeInfo node : Lists.orEmpty(response.decode(Codecs.list(NodeInfoCodec.INSTANCE)))) {
            if (node.peerName().isEmpty()) {
                add(rows, node.node(), node.address(), Lists.orEmpty(node.services()), node.checks());
            }
        }
        return rows;
    }

    private static void add(
            List<Row> rows,
            String node,
            String address,
            List<NodeService> services,
            @Nullable List<HealthCheck> checks) {
        Map<String, Integer> worst = new HashMap<>();
        for (FailingCheck check : FailingCheck.failing(checks)) {
            worst.merge(check.serviceId().toLowerCase(Locale.ROOT), SEVERITY.indexOf(check.state()), Math::max);
        }
        for (NodeService service : services) {
            int severity = Math.max(
                    worst.getOrDefault("", 0), worst.getOrDefault(service.id().toLowerCase(Locale.ROOT), 0));
            rows.add(new Row(service, node, address, SEVERITY.get(severity)));
        }
    }

    private static Table table(List<Row> rows) {
        Table table = new Table().row("Service", "ID", "Node", "Address", "Tags", "Health");
        for (Row row : rows) {
            NodeService service = row.service();
            table.row(
                    service.service(),
                    service.id(),
                    row.node(),
                    service.port() == 0 ? row.host() : GoHostPort.join(row.host(), service.port()),
                    Lists.orEmpty(service.tags()).isEmpty() ? "-" : String.join(",", service.tags()),
                    row.health().text());
        }
        return table;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor catalog instances [options] [SERVICE]

              Lists the instances of a service, or of all services, with their ID, node,
              address, tags and health. The health includes the checks of the node, and is
              passing, warning, critical, maintenance or other-role.

                  $ praetor catalog instances web
                  $ praetor catalog instances -format=json\
            """);
    }
}
