package dev.praetor.cli.command;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PraetorFeatures;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.EscapingStream;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code maint}: enables, disables or shows maintenance mode for a node or one of its services. */
public final class MaintCommand implements Command {

    private static final String UNKNOWN_OUTCOME =
            "\nIf the request reached the servers, it may still take effect. It is safe to repeat the command.";

    private static final String INTERRUPTED =
            "Interrupted. The request is withdrawn unless the node's agent has already"
                    + " accepted it, so it may still take effect. Run \"praetor maint\" with the same -node to check.";

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<Boolean> enable = commandFlags.bool("enable", "Enables maintenance mode.");
    private final Setting<Boolean> disable = commandFlags.bool("disable", "Disables maintenance mode.");
    private final Setting<String> reason = commandFlags.string(
            "reason", "", "Reason for the maintenance, shown in the notes of the maintenance health check.");
    private final Setting<String> service = commandFlags.string(
            "service", "", "ID of a service on the node. Without it, the command applies to the whole node.");
    private final Setting<String> node = commandFlags.string(
            "node", "", "Name of any node in the catalog. Without it, the command applies to the agent's own node.");
    private final Setting<String> datacenter = commandFlags.string(
            "datacenter", "", "Datacenter of the node, if it is not the agent's own. Requires -node.");
    private final Setting<Long> minPassing = commandFlags.integer(
            "min-passing", 0, "With -enable, fails unless this many other instances of each drained service pass.");
    private final Setting<Duration> wait = commandFlags.duration(
            "wait",
            Duration.ZERO,
            "With -disable, first waits this long for a new success of each check. Otherwise, the command fails and the"
                    + " drain stays.");
    private final ReportFormat format = ReportFormat.extension(commandFlags);
    private final ScopedRequests requests = ScopedRequests.forAgent(commandFlags);

    public MaintCommand() {
        commandFlags.extensions("node", "datacenter", "min-passing", "wait");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (enable.get() || disable.get() || node.isGiven()) {
            CommandSetup.rejectArguments(arguments, rest, terminal);
        }
        String error = usageError();
        if (!error.isEmpty()) {
            return terminal.fail(error);
        }
        ConsulClient agent = requests.connect(terminal);
        if (!enable.get() && !disable.get()) {
            return list(agent, terminal);
        }
        try {
            if (!node.isGiven()) {
                agent.requireOneAgent();
            }
        } catch (ClientException e) {
            return terminal.fail(errorPrefix() + e.getMessage() + ", or name the node with -node");
        }
        if (wait.isGiven()) {
            return disableWhenPassing(agent, terminal);
        }
        int code = change(agent, terminal);
        if (code == 0 && enable.get() && minPassing.get() == 0) {
            terminal.out().flush();
            new LastPassing(agent, datacenter.get()).warn(node.get(), service.get(), terminal);
        }
        return code;
    }

    private String usageError() {
        if (enable.get() && disable.get()) {
            return "Only one of -enable or -disable may be provided";
        }
        if (!enable.get() && !reason.get().isEmpty()) {
            return "Reason may only be provided with -enable";
        }
        if (!enable.get() && !disable.get() && !service.get().isEmpty()) {
            return "Service requires either -enable or -disable";
        }
        if (minPassing.isGiven() && (!enable.get() || minPassing.get() < 0 || minPassing.get() > Integer.MAX_VALUE)) {
            return "-min-passing requires -enable and a number of instances";
        }
        if (wait.isGiven() && (!disable.get() || !wait.get().isPositive())) {
            return "-wait requires -disable and a positive duration";
        }
        if (format.isJson() && (enable.get() || disable.get())) {
            return "-format=json cannot be combined with -enable or -disable";
        }
        if (datacenter.isGiven() && !node.isGiven()) {
            return "-datacenter requires -node";
        }
        // An empty shell variable must not drain this machine or a whole node.
        if (node.isGiven() && node.get().isEmpty()) {
            return "-node must not be empty";
        }
        return service.isGiven() && service.get().isEmpty() ? "-service must not be empty" : "";
    }

    /** Keeps the drain until the checks pass and have succeeded again, so that a broken release never gets traffic. */
    private int disableWhenPassing(ConsulClient agent, Terminal terminal) {
        String outcome = "Nothing was changed.";
        try (SleepingTimers timers = new SleepingTimers("maint")) {
            String name = node.isGiven() ? node.get() : AgentName.ofInstance(agent, service.get(), terminal);
            PassingWait passing = new PassingWait(agent, timers, datacenter.get(), name, service.get());
            AgentResponse response;
            do {
                passing.untilReady(wait.get());
                try {
                    response = put(agent, passing.elapsed(), terminal);
                } catch (ClientException e) {
                    return failRemotely(e, terminal);
                }
            } while (response.status() == 409 && passing.pauseBeforeRetry(wait.get()));
            outcome = "Maintenance mode has ended.";
            int code = report(response, terminal);
            if (code == 0) {
                passing.untilPassing(wait.get());
            }
            return code;
        } catch (ClientException e) {
            return terminal.fail(errorPrefix() + e.getMessage() + "\n" + outcome);
        }
    }

    /** Only the leader can enforce a minimum. */
    private int change(ConsulClient agent, Terminal terminal) {
        return node.isGiven() || minPassing.get() > 0
                ? changeRemotely(agent, terminal)
                : changeLocally(agent, terminal);
    }

    private int changeLocally(ConsulClient agent, Terminal terminal) {
        boolean wholeNode = service.get().isEmpty();
        Target target = (wholeNode
                        ? new Target("/v1/agent/maintenance")
                        : new Target("/v1/agent/service/maintenance/", service.get()))
                .with("enable", Boolean.toString(enable.get()));
        if (enable.get()) {
            target.with("reason", reason.get());
        }
        try {
            agent.put(target).requireSuccess();
        } catch (ClientException e) {
            return terminal.fail(errorPrefix() + e.getMessage());
        }
        terminal.out().println(confirmation());
        return 0;
    }

    private int changeRemotely(ConsulClient agent, Terminal terminal) {
        try {
            return report(put(agent, null, terminal), terminal);
        } catch (ClientException e) {
            return failRemotely(e, terminal);
        }
    }

    private AgentResponse put(ConsulClient agent, @Nullable Duration passedWithin, Terminal terminal)
            throws ClientException {
        Map<String, Object> body =
                new TreeMap<>(Map.of("ServiceID", service.get(), "Enable", enable.get(), "Reason", reason.get()));
        body.put("Node", node.isGiven() ? node.get() : MaintenanceRequest.OWN_NODE);
        if (minPassing.get() > 0) {
            body.put("MinPassing", minPassing.get());
        }
        if (passedWithin != null) {
            body.put("PassedWithin", passedWithin.toNanos());
        }
        return putInterruptibly(agent, JsonWriter.encode(body, Codecs.ANY), terminal);
    }

    private int failRemotely(ClientException failure, Terminal terminal) {
        return terminal.fail(errorPrefix() + failure.getMessage() + (mayHaveApplied(failure) ? UNKNOWN_OUTCOME : ""));
    }

    private int report(AgentResponse response, Terminal terminal) {
        String note;
        try {
            // Agents add this header to every response of a known endpoint.
            boolean unknownPath =
                    response.status() == 404 && !response.headers().containsKey("x-consul-default-acl-policy");
            if (unknownPath || (response.status() == 400 && response.text().contains("unknown field"))) {
                String feature = minPassing.get() > 0
                        ? "min-passing"
                        : wait.isGiven() ? "maintenance-wait" : "remote-maintenance";
                return terminal.fail(
                        errorPrefix() + PraetorFeatures.unsupported(feature).getMessage());
            }
            if (response.status() == 404 || response.status() == 409) {
                return terminal.fail(errorPrefix() + response.text().strip());
            }
            note = Fields.text(response.object(), "Note");
        } catch (ClientException e) {
            return failRemotely(e, terminal);
        }
        String where = (service.get().isEmpty() ? " for " : " on node ") + GoQuote.quote(node.get());
        terminal.out().println(confirmation() + (node.isGiven() ? where : ""));
        if (!note.isEmpty()) {
            terminal.error().println(note);
        }
        return 0;
    }

    /** With {@code wait}, the agent withdraws the request when this process exits. It may be too late for that. */
    private AgentResponse putInterruptibly(ConsulClient agent, byte[] body, Terminal terminal) throws ClientException {
        Thread notice = Thread.ofPlatform().name("maint-interrupted").unstarted(() -> {
            terminal.error().println(INTERRUPTED);
            terminal.error().flush();
        });
        Runtime.getRuntime().addShutdownHook(notice);
        try {
            return agent.put(inDatacenter(new Target("/v1/praetor/maintenance").with("wait", "")), body);
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(notice);
            } catch (IllegalStateException shuttingDown) {
                // The signal came with the response, and the notice is still true.
            }
        }
    }

    private static boolean mayHaveApplied(ClientException failure) {
        boolean unexplained = failure.status() == 0 || (failure.status() >= 500 && failure.status() != 501);
        return failure.code() == ErrorCode.OUTCOME_UNKNOWN || (unexplained && failure.code() == ErrorCode.OTHER);
    }

    private String errorPrefix() {
        return "Error " + (enable.get() ? "enabling " : "disabling ")
                + (service.get().isEmpty() ? "node" : "service") + " maintenance: ";
    }

    private String confirmation() {
        String state = " maintenance is now " + (enable.get() ? "enabled" : "disabled");
        return service.get().isEmpty() ? "Node" + state : "Service" + state + " for \"" + service.get() + "\"";
    }

    private Target inDatacenter(Target target) {
        return target.withIfSet("dc", datacenter.get());
    }

    private Collection<?> agentChecks(ConsulClient agent, Terminal terminal) throws ClientException {
        AgentResponse response = agent.get(requests.target("/v1/agent/checks", terminal));
        Map<String, @Nullable Object> checks = new TreeMap<>(response.object());
        AclFiltering.of(agent, response).report(Listing.CHECKS, terminal);
        return checks.values();
    }

    /** Fails for an unknown node, which would otherwise look like a node that is not in maintenance mode. */
    private Collection<?> catalogChecks(ConsulClient agent, Terminal terminal) throws ClientException {
        AgentResponse response = agent.get(inDatacenter(new Target("/v1/health/node/", node.get())));
        List<Map<String, @Nullable Object>> checks = response.objects();
        if (checks.isEmpty() && !isInCatalog(agent)) {
            throw new ClientException(
                    "node " + GoQuote.quote(node.get()) + " is not in the catalog, or the token lacks node:read on it");
        }
        AclFiltering.of(agent, response).report(Listing.CHECKS, terminal);
        return checks;
    }

    /** Compares the name, because this endpoint also finds a node by its ID. */
    private boolean isInCatalog(ConsulClient agent) throws ClientException {
        AgentResponse response = agent.get(inDatacenter(new Target("/v1/catalog/node/", node.get())));
        return Fields.text(Fields.object(response.object().get("Node")), "Node").equalsIgnoreCase(node.get());
    }

    private int list(ConsulClient agent, Terminal terminal) {
        String name = node.isGiven() ? node.get() : AgentName.of(agent, terminal);
        Collection<?> checks;
        try {
            checks = node.isGiven() ? catalogChecks(agent, terminal) : agentChecks(agent, terminal);
        } catch (ClientException e) {
            return terminal.fail("Error getting checks: " + e.getMessage());
        }
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        for (Object value : checks) {
            Map<String, @Nullable Object> check = Fields.object(value);
            String id = Fields.text(check, "CheckID");
            if (HealthCheck.isMaintenance(id)) {
                Map<String, @Nullable Object> entry = new LinkedHashMap<>();
                entry.put("Node", name);
                entry.put("ServiceID", Fields.text(check, "ServiceID"));
                entry.put("Reason", Fields.text(check, "Notes"));
                entries.add(entry);
            }
        }
        if (!format.printJson(entries, terminal)) {
            entries.forEach(entry -> printEntry(entry, terminal));
        }
        return 0;
    }

    private static void printEntry(Map<String, @Nullable Object> entry, Terminal terminal) {
        String service = EscapingStream.oneLine(Fields.text(entry, "ServiceID"));
        terminal.out()
                .println(
                        service.isEmpty()
                                ? "Node:\n  Name:   " + EscapingStream.oneLine(Fields.text(entry, "Node"))
                                : "Service:\n  ID:     " + service);
        terminal.out().println("  Reason: " + EscapingStream.oneLine(Fields.text(entry, "Reason")));
        terminal.out().println();
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor maint [options]

              Turns maintenance mode on or off for a node or one of its services.
              Maintenance mode adds a critical health check, which excludes the node or
              service from DNS results and from queries for healthy instances.

              Enable and disable maintenance mode for this agent's node:

                  $ praetor maint -enable -reason="replacing a disk"
                  $ praetor maint -disable

              Enable it for one service:

                  $ praetor maint -enable -service=web-1

              With -node, it works from any machine, and returns once discovery shows the
              change:

                  $ praetor maint -enable -node=web1 -service=web-1

              The command warns if it leaves a service without a passing instance. In a
              deploy, let it fail instead, and end the drain only once the checks pass:

                  $ praetor maint -enable -service=web-1 -min-passing=2
                  $ praetor maint -disable -service=web-1 -wait=1m

              Without -enable or -disable, the command prints the current maintenance
              status.\
            """);
    }
}
