package dev.praetor.interop.golden;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A scenario recorded from Consul.
 *
 * @param config the configuration of the first agent, applied over the defaults
 * @param steps the requests, commands and DNS queries, each with Consul's response
 * @param text the JSON source
 */
record Transcript(String name, @Nullable Object config, List<Map<String, @Nullable Object>> steps, String text) {

    /** Reads the resource {@code golden/NAME.json}. */
    static Transcript read(String name) {
        String resource = "/golden/" + name + ".json";
        try (InputStream in = Objects.requireNonNull(Transcript.class.getResourceAsStream(resource), resource)) {
            String recorded = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            String text = Rewording.applyAll(name.equals("shapes-agent") ? withLongTtls(recorded) : recorded);
            Map<String, @Nullable Object> json = Paths.map(Json.parse(text));
            return new Transcript(
                    name,
                    json.get("config"),
                    Paths.list(json.get("steps")).stream().map(Paths::map).toList(),
                    text);
        } catch (IOException | Json.Malformed e) {
            throw new IllegalStateException("cannot read " + resource, e);
        }
    }

    /**
     * The scenario expects no TTL to expire during its 200 steps, which can take more than ten seconds on a busy machine.
     * None of its responses shows a TTL.
     */
    private static String withLongTtls(String text) {
        return text.replace("\\\"TTL\\\":\\\"10s\\\"", "\\\"TTL\\\":\\\"1h\\\"");
    }

    /** Returns whether the scenario starts further agents, as all multi-datacenter scenarios do. */
    boolean hasSeveralAgents() {
        return steps.stream().anyMatch(step -> step.containsKey("start"));
    }

    /** Returns whether a step kills an agent. */
    boolean killsAnAgent() {
        return steps.stream().anyMatch(step -> step.containsKey("stop"));
    }

    /** Returns whether a step wakes a blocking query. The replay detects parked queries through Prometheus metrics. */
    boolean wakesBlockingQueries() {
        return steps.stream().anyMatch(step -> step.containsKey("meanwhile"));
    }

    /** Returns whether most steps are CLI commands. */
    boolean testsCli() {
        return steps.stream().filter(step -> step.containsKey("cli")).count() * 2 > steps.size();
    }

    /** Returns whether a plain {@code mvn verify} leaves the scenario out. It replays the core APIs on one agent. */
    boolean isSlow() {
        return hasSeveralAgents() || testsCli() || !name.matches("(kv|txn|catalog|health|dns|http)-.*|acl-(kv|tokens)");
    }
}
