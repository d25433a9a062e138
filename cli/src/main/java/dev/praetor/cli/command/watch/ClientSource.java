package dev.praetor.cli.command.watch;

import dev.praetor.agent.watch.WatchPlan;
import dev.praetor.agent.watch.WatchQuery;
import dev.praetor.agent.watch.WatchResponse;
import dev.praetor.agent.watch.WatchSource;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;

/** Runs a watch's queries against an agent's HTTP API. */
record ClientSource(ConsulClient agent, ScopeFlags scope, Terminal terminal) implements WatchSource {

    @Override
    public WatchResponse call(WatchPlan plan, String last) throws IOException {
        WatchQuery request = plan.request();
        Target target = new Target(request.path());
        request.parameters().forEach(each -> target.add(each.name(), each.value()));
        target.withIfSet("index", last);
        try {
            AgentResponse response = agent.get(scope.applyScopeAndStale(target, terminal));
            return new WatchResponse(
                    response.status(), response.headers().getOrDefault("x-consul-index", ""), "", response.body());
        } catch (ClientException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
