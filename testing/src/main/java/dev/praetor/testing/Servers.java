package dev.praetor.testing;

import dev.praetor.client.PraetorClient;
import dev.praetor.testing.host.Host;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The servers of a {@link PraetorServer} or {@link PraetorCluster}, from their settings to their end. They start when somebody needs them. Thread-safe. */
final class Servers implements AutoCloseable {

    private final int count;
    private final List<String> configuration = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private final Map<Integer, PraetorClient> clients = new HashMap<>();
    private String token = "";
    private int[] ports = {};
    private @Nullable Host host;
    /** The IDs of what {@link #register} added, in this test and before the first one. */
    private final Set<String> registered = new HashSet<>();

    private final Set<String> registeredBefore = new HashSet<>();
    /** For each nested class that is running, {@link #registeredBefore} of its outer class. */
    private final Deque<Set<String>> outerClasses = new ArrayDeque<>();

    private boolean marked;
    private boolean keepsApplications;

    Servers(int count) {
        this.count = count;
    }

    synchronized void configure(String fragment) {
        refuseLate();
        configuration.add(fragment);
    }

    synchronized void command(String line) {
        refuseLate();
        commands.add(line);
    }

    synchronized void guard(String managementToken) {
        // The agent in the server registers its node and the services of the configuration.
        configure(String.format(
                "acl { enabled = true  default_policy = \"deny\"  tokens { initial_management = \"%1$s\""
                        + "  agent = \"%1$s\"  config_file_service_registration = \"%1$s\" } }",
                managementToken));
        token = managementToken;
    }

    private void refuseLate() {
        if (host != null) {
            throw new IllegalStateException("the server runs already: settings come before its first use");
        }
    }

    synchronized Host start() {
        Host running = host;
        if (running != null) {
            return running;
        }
        Host made = Host.open();
        try {
            List<String> cluster = new ArrayList<>(List.of("cluster", Integer.toString(count)));
            cluster.addAll(configuration);
            made.ask(cluster.toArray(new String[0]));
            int[] opened = new int[count];
            for (int number = 0; number < count; number++) {
                opened[number] = Integer.parseInt(made.ask("start", Integer.toString(number)));
            }
            made.ask("settle");
            for (String command : commands) {
                run(made, opened[0], command);
            }
            made.ask("mark");
            outerClasses.forEach(outer -> made.ask("push-mark"));
            ports = opened;
        } catch (RuntimeException failure) {
            made.close();
            throw failure;
        }
        host = made;
        return made;
    }

    private String run(Host running, int port, String line) {
        List<String> words = new ArrayList<>(List.of("command", "127.0.0.1:" + port, token));
        words.addAll(Words.of(line));
        return running.ask(words.toArray(new String[0]));
    }

    String run(String line) {
        return run(start(), port(0), line);
    }

    String ask(String... words) {
        return start().ask(words);
    }

    synchronized int port(int number) {
        start();
        if (number < 0 || number >= count) {
            throw new IllegalArgumentException("servers are numbered from 0 to " + (count - 1) + ", not " + number);
        }
        return ports[number];
    }

    URI uri(int number) {
        return URI.create("http://127.0.0.1:" + port(number));
    }

    synchronized PraetorClient client(int number) {
        String address = uri(number).toString();
        return clients.computeIfAbsent(number, any -> {
            PraetorClient.Builder builder = PraetorClient.builder().addresses(address);
            return (token.isEmpty() ? builder : builder.token(token)).build();
        });
    }

    /** Registers an instance whose check passes for a while. */
    void register(String service, int port, Duration life) {
        String id = service + "-" + port;
        String definition = "{\"Name\": " + quoted(service) + ", \"ID\": " + quoted(id)
                + ", \"Port\": " + port
                + ", \"Address\": \"127.0.0.1\", \"Check\": {\"Status\": \"passing\", \"TTL\": \""
                + life.toMillis() + "ms\"}}";
        String reason = put("/v1/agent/service/register", definition);
        if (!reason.isEmpty()) {
            throw new IllegalArgumentException("the server refuses the service " + service + ": " + reason);
        }
        synchronized (this) {
            registered.add(id);
        }
        ask("settle");
    }

    /** Why the server refuses it, or nothing. */
    private String put(String path, String definition) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) uri(0).resolve(path).toURL().openConnection();
            connection.setRequestMethod("PUT");
            connection.setRequestProperty("X-Consul-Token", token);
            connection.setDoOutput(true);
            try (OutputStream body = connection.getOutputStream()) {
                body.write(definition.getBytes(StandardCharsets.UTF_8));
            }
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK
                    ? ""
                    : new String(connection.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    /** A text in JSON. */
    private static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (letter == '"' || letter == '\\' || letter < ' ') {
                out.append(String.format("\\u%04x", (int) letter));
            } else {
                out.append(letter);
            }
        }
        return out.append('"').toString();
    }

    /** Has a reset leave what applications registered, which may do so at any time; what {@link #register} added goes. */
    synchronized void keepApplications() {
        keepsApplications = true;
    }

    /** Begins a class of tests: back to how it was after the start, but for applications that are to be kept. */
    synchronized void beginClass() {
        deregister(registered);
        deregister(registeredBefore);
        ask("clear-data");
        marked = false;
    }

    /** Each test begins with what was there before the first one. */
    synchronized void beginTest() {
        if (marked) {
            reset();
            return;
        }
        marked = true;
        if (host != null) {
            repair(host);
            host.ask("mark");
            registeredBefore.addAll(registered);
            registered.clear();
        }
    }

    /** A nested class starts like a test of its outer class; what it adds before its first test stays until it ends. */
    synchronized void beginNestedClass() {
        beginTest();
        if (host != null) {
            host.ask("push-mark");
        }
        outerClasses.push(Set.copyOf(registeredBefore));
        marked = false;
    }

    /** The next test starts with the outer class's data again. */
    synchronized void endNestedClass() {
        Set<String> outer = outerClasses.pop();
        registeredBefore.stream().filter(id -> !outer.contains(id)).forEach(registered::add);
        registeredBefore.retainAll(outer);
        marked = true;
        if (host != null) {
            host.ask("pop-mark");
        }
    }

    /** Back to what was there before the first test, or else after the start; without effect before that. */
    synchronized void reset() {
        if (host == null) {
            return;
        }
        repair(host);
        if (keepsApplications) {
            deregister(registered);
            ask("reset-data");
        } else {
            ask("reset");
        }
    }

    /** Tests may leave servers stopped, or cut off from each other. */
    private void repair(Host running) {
        if (count > 1) {
            for (int number = 0; number < count; number++) {
                running.ask("start", Integer.toString(number));
            }
            running.ask("heal");
        }
    }

    private void deregister(Set<String> instances) {
        for (String id : instances) {
            put(
                    "/v1/agent/service/deregister/"
                            + URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20"),
                    "");
        }
        instances.clear();
    }

    /** The newest lines of the log; empty before the start. */
    synchronized String log() {
        return host == null ? "" : host.ask("log");
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(PraetorClient::close);
        clients.clear();
        Host running = host;
        host = null;
        marked = false;
        if (running != null) {
            running.close();
        }
    }
}
