package dev.praetor.server.endpoint.praetor;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.text.ShellWord;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.catalog.Suspicions;
import java.net.URLEncoder;

/** Describes how to make a check pass again, for service operators. Pure. */
final class CheckRemedies {

    private CheckRemedies() {}

    /**
     * @param agentReachable whether the catalog shows the node's agent as reachable
     */
    static String of(String datacenter, HealthCheck check, boolean agentReachable) {
        String remedy = forType(datacenter, check, agentReachable);
        return ServicePolicy.isHeld(check)
                ? "This check is flapping, and is held critical until it has not failed for the service's "
                        + ServicePolicy.FLAP_WINDOW
                        + ". Removing that key from the service-defaults entry ends the hold. " + remedy
                : remedy;
    }

    /** Describes the {@code serfHealth} check of an agent without gossip. */
    static String ofHeartbeats(String node) {
        return "The agent on node " + node + " has stopped sending heartbeats. Check that it is running and can reach"
                + " the servers' RPC port (8300 by default), and run `praetor doctor` there.";
    }

    private static String forType(String datacenter, HealthCheck check, boolean agentReachable) {
        String node = check.node();
        if (check.checkId().equals(HealthCheck.SERF_HEALTH)) {
            return "The agent on node " + node
                    + " is not responding to other agents. Check that it is running and that its gossip port (8301 by"
                    + " default) is reachable over TCP and UDP.";
        }
        if (!check.type().isEmpty() && !agentReachable) {
            return "The agent on node " + node + " runs this check but is not responding. See the node's "
                    + HealthCheck.SERF_HEALTH + " check first.";
        }
        if (check.type().equals(HealthCheck.MAINTENANCE) || (check.type().isEmpty() && check.isMaintenance())) {
            return "Maintenance mode is enabled. To disable it, run `praetor maint -disable -datacenter="
                    + ShellWord.of(datacenter) + " -node=" + ShellWord.of(node)
                    + (check.checkId().equals(HealthCheck.NODE_MAINTENANCE)
                            ? ""
                            : " -service=" + ShellWord.of(check.serviceId()))
                    + "`.";
        }
        String place = Agentless.isNode(node) ? "any server" : "node " + node;
        return switch (check.type()) {
            case "ttl" ->
                "The application must update this check before each TTL expires. Send PUT " + passPath(check)
                        + " to the agent on " + place + ".";
            case "http" -> httpRequirement(check.output()) + intervalSuffix(check);
            case "tcp" -> "The target must accept TCP connections" + intervalSuffix(check);
            case "udp" -> "The target must accept UDP datagrams" + intervalSuffix(check);
            case "h2ping" -> "The target must respond to HTTP/2 pings" + intervalSuffix(check);
            case "postgresql" ->
                "The database must accept the login, respond to a query and have the check's Role, if it has one"
                        + intervalSuffix(check);
            case "grpc" -> "The gRPC health service must report SERVING" + intervalSuffix(check);
            case "script", "docker" -> "The check command must exit with code 0" + intervalSuffix(check);
            case "os_service" -> "The operating system service must be running" + intervalSuffix(check);
            case Suspicions.TYPE ->
                "The check " + Suspicions.markedBy(check.checkId())
                        + " is suspect, so the instance gets no new traffic. It"
                        + " returns with the first response, and fails only if that check does.";
            case Exclusions.TYPE ->
                "The servers keep this database out of discovery, and its own check cannot change that. Rebuild an old"
                        + " or second primary as a replica, or repair a stale replica's replication. To return to an old"
                        + " primary on purpose, stop the newer one, and remove this check with PUT"
                        + " /v1/catalog/deregister.";
            case "alias" -> "This check mirrors another service or node. Its output names the failing check.";
            case "session" -> "Create a session with the name that this check tracks.";
            default ->
                "No agent runs this check. The client that registered it must set it to passing through"
                        + " /v1/catalog/register.";
        };
    }

    /** Describes a check that a server runs, for a cluster-owned instance or an external node. */
    static String probedBy(String datacenter, String server, HealthCheck check) {
        String remedy = Agentless.isNode(check.node()) || ServicePolicy.isHeld(check)
                ? of(datacenter, check, true)
                : "The target in the check's definition must respond.";
        return remedy + " Server " + server + " runs this check.";
    }

    /** A check without an ID uses its name, which often has spaces. */
    private static String passPath(HealthCheck check) {
        return "/v1/agent/check/pass/"
                + URLEncoder.encode(check.checkId(), UTF_8).replace("+", "%20").replace("%3A", ":");
    }

    /** Infers from its output what an HTTP check expects, because the catalog does not hold the definition. */
    private static String httpRequirement(String output) {
        return output.contains("ExpectStatus) Output: ") || output.contains("ExpectBody) Output: ")
                ? "The endpoint must return the status and body that the check expects"
                : "The endpoint must return a 2xx status";
    }

    private static String intervalSuffix(HealthCheck check) {
        return check.interval().isEmpty() || Agentless.isNode(check.node())
                ? "."
                : ". The agent on node " + check.node() + " checks every " + check.interval() + ".";
    }
}
