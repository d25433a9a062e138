package dev.praetor.cli.command.exec;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.GoPath;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The KV keys of one job: {@code <prefix>/<session>/job}, and for each node {@code <node>/ack},
 * {@code <node>/out/00000} and so on, and {@code <node>/exit}. All methods block.
 */
final class JobKeys {

    private final ConsulClient agent;
    private final UnaryOperator<Target> scope;
    private final String directory;
    private final String session;

    /**
     * Creates an instance without sending any request.
     *
     * @param scope adds the datacenter and tenant to a request
     */
    JobKeys(ConsulClient agent, UnaryOperator<Target> scope, String prefix, String session) {
        this.agent = agent;
        this.scope = scope;
        this.directory = GoPath.join(prefix, session) + "/";
        this.session = session;
    }

    /** Key names relative to the job's prefix, and the index at which they were read. */
    record Names(List<String> names, String index) {}

    /** Writes the job specification. */
    void create(JobSpec spec) throws ClientException {
        String key = directory + "job";
        if (key.startsWith("/")) {
            throw new ClientException("Failed to create job file: Invalid key. Key must not begin with a '/': " + key);
        }
        AgentResponse response;
        try {
            response = agent.put(target(key).with("acquire", session), spec.encode())
                    .requireSuccess();
        } catch (ClientException e) {
            throw new ClientException("Failed to create job file: " + e.getMessage());
        }
        if (!response.text().contains("true")) {
            throw new ClientException("Failed to create job file: lock not acquired");
        }
    }

    /** Lists the job's keys with a blocking query. Returns immediately if {@code index} is empty. */
    Names list(String index, long waitMillis) throws ClientException {
        Target target = target(directory).with("keys", "").with("wait", waitMillis + "ms");
        target.withIfSet("index", index);
        AgentResponse response = agent.get(target);
        String next = response.headers().getOrDefault("x-consul-index", "");
        List<String> names = new ArrayList<>();
        if (response.status() != 404 && response.json() instanceof List<?> keys) {
            keys.forEach(key -> names.add(String.valueOf(key).substring(directory.length())));
        }
        return new Names(names, next);
    }

    /** Returns the full key for a relative name. */
    String path(String name) {
        return directory + name;
    }

    /** Reads the raw value of a key. */
    String read(String name) throws ClientException {
        AgentResponse response = agent.get(target(path(name)).with("raw", ""));
        if (response.status() == 404) {
            throw new ClientException("<nil>");
        }
        return response.requireSuccess().text();
    }

    /** Deletes all of the job's keys. */
    void remove() throws ClientException {
        agent.delete(target(directory).with("recurse", "")).requireSuccess();
    }

    private Target target(String key) {
        return scope.apply(new Target("/v1/kv/" + key));
    }
}
