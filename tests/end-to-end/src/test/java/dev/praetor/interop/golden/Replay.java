package dev.praetor.interop.golden;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Runs the steps of a scenario in order and reports how each response differs from the recording. */
final class Replay {

    /**
     * The outcome of a step.
     *
     * @param key {@code scenario[number]}, as in {@link ListedSteps}
     * @param label the key followed by the request
     * @param patch the response as a {@link Patch} of the recorded one
     * @param differences the differences from the recorded response
     */
    record Outcome(String key, String label, String patch, List<String> differences) {
        boolean passed() {
            return differences.isEmpty();
        }
    }

    private static final int MAX_EXCERPT_LENGTH = 600;
    private static final int METRIC_ATTEMPTS = 60;

    private final Agents agents;
    private final ListedSteps listed;
    private final boolean isPraetor;
    private final HttpStep httpStep;
    private final CommandStep commandStep;
    private final DnsStep dnsStep;

    Replay(Agents agents, Commands commands, ListedSteps listed, boolean isPraetor) {
        this.agents = agents;
        this.listed = listed;
        this.isPraetor = isPraetor;
        Masks masks = new Masks(agents.variables().ports(), agents.directory().toString());
        this.httpStep = new HttpStep(agents, masks, isPraetor);
        this.commandStep = new CommandStep(agents, commands, masks);
        this.dnsStep = new DnsStep(agents, masks);
    }

    List<Outcome> run(Transcript transcript) throws InterruptedException {
        List<Outcome> outcomes = new ArrayList<>();
        List<Map<String, @Nullable Object>> steps = transcript.steps();
        for (int number = 0; number < steps.size(); number++) {
            Map<String, @Nullable Object> step = steps.get(number);
            String key = transcript.name() + "[" + number + "]";
            awaitListed(key, step);
            Map<String, @Nullable Object> got = execute(step);
            boolean failed = got != null && (got.containsKey("never") || got.containsKey("broken"));
            if (got == null || !step.containsKey("expect") && !failed) {
                continue;
            }
            outcomes.add(compare(key, step, got));
        }
        return outcomes;
    }

    /**
     * Waits until the response contains the string listed for this step. On timeout, the step itself reports the
     * difference.
     */
    private void awaitListed(String key, Map<String, @Nullable Object> step) throws InterruptedException {
        String text = listed.awaited(key);
        if (text != null) {
            Map<String, @Nullable Object> waiting = new LinkedHashMap<>(step);
            waiting.put("until", step.get("http"));
            waiting.put("contains", text);
            execute(waiting);
        }
    }

    private @Nullable Map<String, @Nullable Object> execute(Map<String, @Nullable Object> step)
            throws InterruptedException {
        Map<String, @Nullable Object> filled = new LinkedHashMap<>();
        step.forEach((name, value) -> filled.put(
                name, name.equals("expect") ? value : agents.variables().expand(value)));
        try {
            if (filled.get("pause") instanceof BigDecimal seconds) {
                Thread.sleep((long) (seconds.doubleValue() * 1000));
                return null;
            }
            if (filled.get("start") instanceof String name) {
                agents.start(name, filled.get("config"), !Boolean.FALSE.equals(filled.get("ready")));
                return null;
            }
            if (filled.get("stop") instanceof String name) {
                awaitWanCoordinate(filled, name);
                agents.stop(name);
                return null;
            }
            if ("GET /v1/agent/metrics".equals(filled.get("until"))) {
                return awaitMetric(filled);
            }
            if (filled.containsKey("until")) {
                return awaitResponse(filled);
            }
            if (filled.containsKey("http")) {
                return request(filled);
            }
            if (filled.containsKey("cli")) {
                return commandStep.run(filled);
            }
            if (filled.containsKey("dns")) {
                return dnsStep.run(filled);
            }
            throw new IllegalArgumentException("no such step: " + step);
        } catch (IOException | RuntimeException e) {
            Map<String, @Nullable Object> failure = new LinkedHashMap<>();
            failure.put("broken", e.toString());
            return failure;
        }
    }

    /** Sends a request. If the step has a {@code meanwhile} step, runs it once the request has blocked on a server. */
    private Map<String, @Nullable Object> request(Map<String, @Nullable Object> step)
            throws IOException, InterruptedException {
        Object meanwhile = step.get("meanwhile");
        if (meanwhile == null) {
            return httpStep.run(step);
        }
        BlockingQueries queries = new BlockingQueries(agents.all());
        FutureTask<Map<String, @Nullable Object>> response = new FutureTask<>(() -> httpStep.run(step));
        Thread.startVirtualThread(response);
        queries.awaitParked(response);
        execute(Paths.map(meanwhile));
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private @Nullable Map<String, @Nullable Object> awaitResponse(Map<String, @Nullable Object> step)
            throws IOException, InterruptedException {
        String[] request = ((String) Objects.requireNonNull(step.get("until"))).split(" ", 2);
        boolean contains = step.containsKey("contains");
        String expected = (String) Objects.requireNonNull(step.get(contains ? "contains" : "lacks"));
        BigDecimal seconds = (BigDecimal) step.getOrDefault("seconds", BigDecimal.TEN);
        long end = System.nanoTime() + (long) (Objects.requireNonNull(seconds).doubleValue() * 1e9);
        Map<String, String> headers = step.containsKey("headers")
                ? HttpStep.headers(step)
                : agents.of(step).authHeaders();
        while (responseContains(agents.of(step), request, headers, expected) != contains) {
            if (System.nanoTime() > end) {
                Map<String, @Nullable Object> timeout = new LinkedHashMap<>();
                timeout.put("never", expected);
                return timeout;
            }
            Thread.sleep(50);
        }
        return null;
    }

    /**
     * Waits for a metric of writes. The response covers one ten-second interval of the system clock. In the recording,
     * that interval happened to include the agent's startup; here, every interval gets a write.
     */
    private @Nullable Map<String, @Nullable Object> awaitMetric(Map<String, @Nullable Object> step)
            throws IOException, InterruptedException {
        Agent agent = agents.of(step);
        Map<String, @Nullable Object> brief = new LinkedHashMap<>(step);
        brief.put("seconds", BigDecimal.ONE);
        for (int attempt = 1; ; attempt++) {
            agent.send("DELETE", "/v1/kv/no-such-key", agent.authHeaders(), null);
            Map<String, @Nullable Object> timeout = awaitResponse(brief);
            if (timeout == null || attempt == METRIC_ATTEMPTS) {
                return timeout;
            }
        }
    }

    /**
     * Waits until the first agent has a WAN coordinate for the server, as it did during recording, because the
     * coordinate stays listed after the server stops. On a busy machine this takes several probes.
     */
    private void awaitWanCoordinate(Map<String, @Nullable Object> step, String name)
            throws IOException, InterruptedException {
        Map<String, @Nullable Object> members = new LinkedHashMap<>(step);
        members.put("until", "GET /v1/agent/members?wan=1");
        members.put("contains", "\"" + name + ".");
        members.put("seconds", BigDecimal.ZERO);
        if (awaitResponse(members) == null) {
            Map<String, @Nullable Object> measured = new LinkedHashMap<>(step);
            measured.put("until", "GET /v1/coordinate/datacenters");
            measured.put("contains", "\"" + name + "\"");
            awaitResponse(measured);
        }
    }

    private static boolean responseContains(
            Agent agent, String[] request, Map<String, String> headers, String expected) {
        byte[] body = request[0].equals("PUT") || request[0].equals("POST") ? new byte[0] : null;
        try {
            String text =
                    new String(agent.send(request[0], request[1], headers, body).body(), StandardCharsets.UTF_8);
            // Match JSON with or without a space after colons and commas.
            return text.contains(expected)
                    || compact(Json.write(Json.parse(text))).contains(compact(expected));
        } catch (IOException | Json.Malformed notYet) {
            return false;
        }
    }

    private static String compact(String json) {
        return json.replace("\": ", "\":").replace("\", \"", "\",\"");
    }

    private static String subject(Map<String, @Nullable Object> step) {
        if (step.containsKey("cli")) {
            return String.join(" ", HttpStep.strings(step.get("cli")));
        }
        if (step.containsKey("dns")) {
            return step.get("dns") + " " + step.getOrDefault("type", "A");
        }
        return String.valueOf(step.containsKey("http") ? step.get("http") : step.get("until"));
    }

    private Outcome compare(String key, Map<String, @Nullable Object> step, Map<String, @Nullable Object> got) {
        Object expected = step.get("expect");
        Map<String, @Nullable Object> want =
                expected == null ? new LinkedHashMap<>() : new LinkedHashMap<>(Paths.map(expected));
        for (String stream : List.of("stdout", "stderr")) {
            if (isPraetor && want.get(stream) instanceof String recorded) {
                want.put(stream, HelpShape.withoutUnlistedFlags(recorded));
            }
        }
        want.computeIfPresent("json", (_, json) -> listed.withoutRace(key, json));
        got.computeIfPresent("json", (_, json) -> listed.withoutRace(key, json));
        if (Boolean.TRUE.equals(step.get("sort")) && want.containsKey("json") && got.containsKey("json")) {
            // Sort again: both were first sorted with unmasked indexes, which differ between implementations.
            want.put("json", Masks.sorted(want.get("json")));
            got.put("json", Masks.sorted(got.get("json")));
        }
        Object wantedHeaders = want.get("headers");
        if (got.get("headers") instanceof Map<?, ?> headers
                && Paths.field(wantedHeaders, "X-Consul-KnownLeader") == null) {
            headers.remove("X-Consul-KnownLeader");
        }
        TreeSet<String> parts = new TreeSet<>(want.keySet());
        parts.addAll(got.keySet());
        List<String> differences = new ArrayList<>();
        for (String part : parts) {
            if (part.equals("broken")) {
                // In full, because it may end with an agent's log.
                differences.add("    broken: " + got.get(part));
            } else if (!Objects.equals(want.get(part), got.get(part))) {
                differences.add(difference(part, Json.write(want.get(part)), Json.write(got.get(part))));
            }
        }
        return new Outcome(key, key + " " + subject(step), Patch.between(want, got), differences);
    }

    private static String difference(String part, String want, String got) {
        int same = 0;
        while (same < Math.min(want.length(), got.length()) && want.charAt(same) == got.charAt(same)) {
            same++;
        }
        int from = Math.max(0, same - 200);
        return "    " + part + ": want " + excerpt(want, from) + "\n    " + " ".repeat(part.length()) + "   got "
                + excerpt(got, from);
    }

    private static String excerpt(String text, int from) {
        String tail = (from > 0 ? "…" : "") + text.substring(from);
        return tail.length() <= MAX_EXCERPT_LENGTH ? tail : tail.substring(0, MAX_EXCERPT_LENGTH) + "…";
    }
}
