package dev.praetor.server.endpoint.maintenance;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.base.text.ShellWord;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.maintenance.MaintenanceRequest;

/** The messages in responses to remote maintenance requests. Pure. */
final class MaintenanceMessages {

    private static final String UNCHANGED = " Nothing was changed. ";

    private static final String UNCONDITIONALLY = "Test the instance yourself, and end the drain without a condition.";

    static final String SHARED_NODE = "The node \"" + Agentless.NODE + "\" holds the instances of unrelated machines."
            + UNCHANGED + "Name one instance.";

    static final String SERVERS_SERVICE = "The service \"consul\" is the server itself and has no maintenance mode."
            + UNCHANGED + "Name only the node.";

    static final String NOT_RUN =
            "The servers do not run every check of this node, so the age of its results is unknown." + UNCHANGED
                    + UNCONDITIONALLY;

    static final String SIDECAR_NOT_DRAINED =
            "The instance's sidecar has no alias check, so it stays in the mesh. Drain the sidecar too.";

    static final String SIDECAR_REMOVED = "A sidecar was removed from the catalog, probably because its token is no"
            + " longer valid. Check the agent's log, and register the service again before you end maintenance.";

    private MaintenanceMessages() {}

    /** Does not tell a caller without permissions whether the node of a missing instance exists. */
    static String notFound(MaintenanceRequest request) {
        String node = "node " + GoQuote.quote(Excerpt.of(request.node()));
        String target = request.serviceId().isEmpty()
                ? node
                : "instance with the ID " + GoQuote.quote(Excerpt.of(request.serviceId())) + " on " + node;
        return "The catalog has no " + target + "." + UNCHANGED + "Check the spelling, and that the agent is running.";
    }

    static String tooFewPassing(String service, long remaining, int required) {
        return "the drain would leave " + remaining + " passing " + (remaining == 1 ? "instance" : "instances") + " of "
                + GoQuote.quote(service) + minimum(required);
    }

    static String tooFewPassingOfHidden(int required) {
        return "the drain would leave too few passing instances of a service that the token cannot read"
                + minimum(required);
    }

    private static String minimum(int required) {
        return ", and the minimum is " + required + "." + UNCHANGED + "Try again when more instances pass.";
    }

    static String notPassed(MaintenanceChange change) {
        return "A check of " + (change.serviceId().isEmpty() ? "the node" : GoQuote.quote(change.serviceId()))
                + " has no new success." + UNCHANGED
                + "Allow more time than its interval, or than the pause between its heartbeats.";
    }

    static String cannotTellAge(MaintenanceChange change) {
        return agent(change) + " runs a Praetor release before 0.10.0, which cannot tell the age of a result."
                + UNCHANGED + UNCONDITIONALLY;
    }

    static String down(MaintenanceChange change) {
        return agent(change) + " is down." + UNCHANGED + "Try again when it is running.";
    }

    static String consul(MaintenanceChange change) {
        return agent(change) + " runs Consul, which has no remote maintenance." + UNCHANGED
                + "Run on that node: consul " + command(change);
    }

    static String expired(MaintenanceChange change) {
        return agent(change) + " did not respond within " + GoDuration.format(MaintenanceOrders.CLAIM_TIMEOUT) + "."
                + UNCHANGED + "Check that it is running, and that its agent token has node:write.";
    }

    static String declined(MaintenanceChange change) {
        return agent(change) + " does not have the instance " + GoQuote.quote(change.serviceId())
                + " that the catalog lists." + UNCHANGED + "Register the instance with that agent.";
    }

    static String abandoned(MaintenanceChange change) {
        return agent(change) + " did not apply the change, because the instance " + GoQuote.quote(change.serviceId())
                + " was deregistered or replaced during the request.";
    }

    static String unsaved(MaintenanceChange change) {
        return agent(change) + " could not save the change, so a restart may undo it. Check its disk and its log,"
                + " and then repeat the request.";
    }

    static String nodeStillDrained(MaintenanceChange change) {
        return "Node " + GoQuote.quote(change.node())
                + " is in maintenance mode, so the instance stays out of discovery.";
    }

    static String unconfirmed(MaintenanceChange change) {
        return agent(change) + " accepted the change but did not confirm it, and may still apply it.";
    }

    static String overtaken(MaintenanceChange change) {
        return agent(change) + " applied the change, but the catalog has changed again since.";
    }

    private static String agent(MaintenanceChange change) {
        return "The agent on node " + GoQuote.quote(change.node());
    }

    private static String command(MaintenanceChange change) {
        return (change.enable() ? "maint -enable" : "maint -disable")
                + (change.serviceId().isEmpty() ? "" : " -service=" + ShellWord.of(change.serviceId()));
    }
}
