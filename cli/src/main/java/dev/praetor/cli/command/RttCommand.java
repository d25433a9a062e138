package dev.praetor.cli.command;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.coordinate.Coordinates;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code rtt}: estimates the round-trip time between two nodes from their network coordinates. */
public final class RttCommand implements Command {

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<Boolean> wan =
            commandFlags.bool("wan", "Uses coordinates from the WAN pool instead of the LAN pool.");
    private final ReportFormat format = ReportFormat.extension(commandFlags);
    private final ScopedRequests requests = ScopedRequests.forAgent(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> nodes = requests.parse(arguments, terminal);
        if (nodes.isEmpty() || nodes.size() > 2) {
            return failWithHelp(terminal, "One or two node names must be specified");
        }
        ConsulClient agent = requests.connect(terminal);
        try {
            estimate(agent, nodes, terminal);
            return 0;
        } catch (ClientException e) {
            return terminal.fail(e.getMessage());
        }
    }

    private void estimate(ConsulClient agent, List<String> nodes, Terminal terminal) throws ClientException {
        String first = nodes.getFirst();
        String second = nodes.size() == 2 ? nodes.get(1) : self(agent);
        checkName(first);
        checkName(second);
        AgentResponse response;
        List<Map<String, Coord>> areas;
        try {
            response = agent.get(new Target(wan.get() ? "/v1/coordinate/datacenters" : "/v1/coordinate/nodes"));
            areas = areas(response.objects());
        } catch (ClientException e) {
            throw new ClientException("Error getting coordinates: " + e.getMessage());
        }
        for (Map<String, Coord> area : areas) {
            Coord from = area.get(first);
            Coord to = area.get(second);
            if (from != null && to != null) {
                print(first, second, milliseconds(from, to), terminal);
                return;
            }
        }
        if (!wan.get()) {
            AclFiltering.of(agent, response).report(Listing.NODES, terminal);
        }
        boolean secondIsMissing = !wan.get() && areas.stream().anyMatch(area -> area.containsKey(first));
        String missing = secondIsMissing ? second : first;
        throw new ClientException("Could not find a coordinate for node \"" + missing + "\""
                + (!wan.get() && isWithoutGossip(agent, missing) ? ": an agent without gossip has none" : ""));
    }

    private static boolean isWithoutGossip(ConsulClient agent, String node) {
        try {
            return agent
                    .get(new Target("/v1/agent/members").with("filter", "Name == " + GoQuote.quote(node)))
                    .objects()
                    .stream()
                    .anyMatch(member -> MemberRow.of(member).tag("gossip").equals("false"));
        } catch (ClientException unknown) {
            return false;
        }
    }

    private void print(String first, String second, String milliseconds, Terminal terminal) {
        String pool = wan.get() ? "WAN" : "LAN";
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("From", first);
        json.put("To", second);
        json.put("Milliseconds", new JsonNumber(milliseconds));
        json.put("Pool", pool);
        if (!format.printJson(json, terminal)) {
            terminal.out()
                    .println("Estimated " + first + " <-> " + second + " rtt: " + milliseconds + " ms (using " + pool
                            + " coordinates)");
        }
    }

    private void checkName(String name) throws ClientException {
        if (wan.get() && name.chars().filter(each -> each == '.').count() != 1) {
            throw new ClientException("Node names must be specified as <node name>.<datacenter> with -wan");
        }
    }

    /** Returns the name of the agent's node. */
    private String self(ConsulClient agent) throws ClientException {
        try {
            Map<String, @Nullable Object> self =
                    agent.get(new Target("/v1/agent/self")).object();
            Map<String, @Nullable Object> config = Fields.object(self.get("Config"));
            String name = Fields.text(config, "NodeName");
            return wan.get() ? name + "." + Fields.text(config, "Datacenter") : name;
        } catch (ClientException e) {
            throw new ClientException("Unable to look up agent info: " + e.getMessage());
        }
    }

    /**
     * Returns coordinates by node name, with one map per segment or WAN area. Coordinates from different maps are not
     * comparable.
     */
    private List<Map<String, Coord>> areas(List<Map<String, @Nullable Object>> entries) {
        Map<String, Map<String, Coord>> areas = new HashMap<>();
        for (Map<String, @Nullable Object> entry : entries) {
            if (wan.get()) {
                Map<String, Coord> area = areas.computeIfAbsent(Fields.text(entry, "AreaID"), id -> new HashMap<>());
                String datacenter = Fields.text(entry, "Datacenter");
                for (Map<String, @Nullable Object> server : Fields.objects(entry.get("Coordinates"))) {
                    area.put(Fields.text(server, "Node") + "." + datacenter, coordinate(server));
                }
            } else {
                areas.computeIfAbsent(Fields.text(entry, "Segment"), id -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER))
                        .put(Fields.text(entry, "Node"), coordinate(entry));
            }
        }
        return new ArrayList<>(areas.values());
    }

    private static Coord coordinate(Map<String, @Nullable Object> entry) {
        Map<String, @Nullable Object> coordinate = Fields.object(entry.get("Coord"));
        List<Double> vector = new ArrayList<>();
        if (coordinate.get("Vec") instanceof List<?> numbers) {
            for (Object each : numbers) {
                vector.add(each instanceof JsonNumber number ? Double.parseDouble(number.text()) : 0);
            }
        }
        return new Coord(
                vector, number(coordinate, "Error"), number(coordinate, "Adjustment"), number(coordinate, "Height"));
    }

    private static double number(Map<String, @Nullable Object> object, String name) {
        return Double.parseDouble(Fields.number(object, name));
    }

    private static String milliseconds(Coord from, Coord to) throws ClientException {
        if (!Coordinates.isCompatible(from) || !Coordinates.isCompatible(to)) {
            throw new ClientException("dimensions do not match");
        }
        double estimate = Coordinates.distance(from, to);
        // Go's durations overflow at 292 years.
        double seconds = Double.isInfinite(estimate) ? Long.MIN_VALUE / 1e9 : estimate;
        return new BigDecimal(seconds * 1000)
                .setScale(3, RoundingMode.HALF_EVEN)
                .toPlainString();
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor rtt [options] node1 [node2]

              Estimates the round-trip latency of two nodes from their network
              coordinates. The second node defaults to the agent's own node.

                  $ praetor rtt web-1 db-1

              To compare servers in different datacenters, use -wan and NODE.DATACENTER:

                  $ praetor rtt -wan server-1.dc1 server-1.dc2\
            """);
    }
}
