package dev.praetor.server.endpoint.removal;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.ShellWord;

/** The messages in removal responses. Pure. */
final class RemovalMessages {

    /** The note for a service removed through a live agent. Servers cannot tell whether a config file defines it. */
    static final String CONFIG_FILE_NOTE =
            "If the service is defined in the agent's configuration files, it will return when the agent reloads or"
                    + " restarts.";

    private RemovalMessages() {}

    static String unknownNode(String node) {
        return "There is no node " + GoQuote.quote(node) + " in the catalog.";
    }

    static String unknownService(String node, String serviceId) {
        return "Node " + GoQuote.quote(node) + " has no service with the ID " + GoQuote.quote(serviceId)
                + " in the catalog.";
    }

    static String aliveNode(String node, RegistrationOwner owner) {
        return "Node " + GoQuote.quote(node) + " is alive and would register again. Stop its agent first: run \""
                + (owner == RegistrationOwner.PRAETOR ? "praetor" : "consul") + " leave\" on that node.";
    }

    static String runningServer(String node) {
        return "This service is the server on node " + GoQuote.quote(node) + ". To remove it, run"
                + " \"praetor leave\" on that node.";
    }

    /** The note for a live agent that the servers cannot notify. */
    static String willReappear(String node, String serviceId) {
        return "Node " + GoQuote.quote(node) + " runs a Consul agent, which will register "
                + GoQuote.quote(serviceId) + " again within minutes. To remove it permanently, run on that node: "
                + command(serviceId);
    }

    static String needsForce(String node, String serviceId) {
        return willReappear(node, serviceId) + " (\"Force\": true removes it from the catalog temporarily.)";
    }

    static String nodeStillListed(String node) {
        return "Node " + GoQuote.quote(node) + " has failed and is still listed. To remove it, repeat the"
                + " request without ServiceID.";
    }

    static String nodeAlsoRemoved(String node) {
        return "Node " + GoQuote.quote(node) + " had failed and had no other services, so it was removed too.";
    }

    private static String command(String serviceId) {
        return "consul services deregister -id=" + ShellWord.of(serviceId);
    }
}
