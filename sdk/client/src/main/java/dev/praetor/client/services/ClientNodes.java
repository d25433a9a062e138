package dev.praetor.client.services;

import dev.praetor.client.CheckResult;
import dev.praetor.client.Node;
import dev.praetor.client.Nodes;
import dev.praetor.client.RefusedException;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.Fields;
import dev.praetor.client.watch.Permission;
import dev.praetor.client.watch.Visibility;
import java.util.Comparator;
import java.util.List;

/** Implements {@link Nodes} on the HTTP API. Immutable. */
public record ClientNodes(Cluster cluster) implements Nodes {
    @Override
    public List<Node> list() {
        return cluster
                .read(Request.get("/v1/catalog/nodes"), Visibility.whenEmpty(Permission.node("")))
                .objects()
                .stream()
                .map(InstanceParser::node)
                .sorted(Comparator.comparing(Node::name))
                .toList();
    }

    @Override
    public List<CheckResult> checks(String node) {
        Request read = Request.get("/v1/health/node/" + Request.segment(node));
        return cluster.read(read, Visibility.whenEmpty(Permission.node(node))).objects().stream()
                .map(InstanceParser::check)
                .toList();
    }

    @Override
    public void enableMaintenance(String node, String reason) {
        send(node, Request.put("/v1/agent/maintenance?enable=true", "").with("reason", reason));
    }

    @Override
    public void disableMaintenance(String node) {
        send(node, Request.put("/v1/agent/maintenance?enable=false", ""));
    }

    private void send(String node, Request request) {
        boolean found = AgentSearch.tryEach(cluster.requirePresent().agents(), agent -> {
            Fields self = agent.callExpectingSuccess(Request.get("/v1/agent/self"), RetryPolicy.ALWAYS)
                    .object()
                    .object("Config");
            boolean owner = self.text("NodeName").equals(node)
                    && (cluster.datacenter().isEmpty() || cluster.datacenter().equals(self.text("Datacenter")));
            if (owner) {
                agent.call(request, RetryPolicy.NEVER).requireConfirmation(request);
            }
            return owner;
        });
        if (!found) {
            throw new RefusedException("None of the agents " + cluster.agents().addresses() + " runs on the node "
                    + node + ". Use a client with the address of that node's agent.");
        }
    }
}
