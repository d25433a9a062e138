package dev.praetor.bench.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.praetor.bench.load.BlockingWatcher;
import dev.praetor.bench.load.DnsQueries;
import dev.praetor.bench.load.HttpsFiles;
import dev.praetor.bench.load.Inbox;
import dev.praetor.bench.load.Pause;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SidecarFleet;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.CpuClock;
import dev.praetor.bench.subject.Servers;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** The agents of one program, and the interpreter of the steps on them. Closing it stops them. Not thread-safe. */
final class Side implements Closeable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int MAX_AGENTS = 8;
    private static final int RETRY_MILLIS = 100;
    private static final int QUOTED_CHARS = 300;

    final boolean isPraetor;
    private final String executable;
    private final RowTable table;
    private final Size size;
    private final Variables variables;
    private final HttpsFiles files;
    private final List<String> addresses = Servers.freeAddresses(MAX_AGENTS, Agent.HTTP);
    private final CpuClock clock = new CpuClock();
    private final Map<String, Agent> agents = new HashMap<>();
    private final Map<String, SimpleClient> connections = new HashMap<>();
    private final Map<String, BlockingWatcher> watchers = new HashMap<>();
    private final Inbox xdsResponses = new Inbox(TIMEOUT);
    private @Nullable SidecarFleet sidecars;

    Side(String executable, RowTable table, Size size) throws IOException, InterruptedException {
        // Commands run in the side's directory.
        this.executable =
                executable.contains("/") ? Path.of(executable).toAbsolutePath().toString() : executable;
        this.table = table;
        this.size = size;
        isPraetor = AgentProcess.isPraetor(executable);
        variables = new Variables(size);
        files = HttpsFiles.create(executable, Files.createTempDirectory("praetor-bench"));
    }

    /** Returns the CPU time that the agents and commands have used, in nanoseconds. */
    long cpuNanos() throws IOException {
        checkAgents();
        return clock.nanos(agents.values().stream().map(Agent::pid).toList());
    }

    private void checkAgents() throws IOException {
        for (Agent agent : agents.values()) {
            agent.checkAlive();
        }
    }

    /**
     * Runs steps for the call with a number, and returns the last response.
     *
     * @throws IOException if a step fails or its response lacks the expected text
     */
    String call(List<Step> steps, int number) throws IOException {
        variables.beginCall(number);
        return run(steps);
    }

    private String run(List<Step> steps) throws IOException {
        String response = "";
        for (Step step : steps) {
            for (int index = 0, times = variables.count(step.times()); index < times; index++) {
                variables.set("i", Integer.toString(index));
                response = step.retries() ? retry(step) : runChecked(step);
            }
        }
        return response;
    }

    private String retry(Step step) throws IOException {
        long started = System.nanoTime();
        while (true) {
            try {
                return runChecked(step);
            } catch (IOException failure) {
                checkAgents();
                if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                    throw failure;
                }
                Pause.ofMillis(RETRY_MILLIS);
            }
        }
    }

    private String runChecked(Step step) throws IOException {
        String expected = variables.expand(step.expected());
        try {
            String response = execute(step, variables.expand(step.argument()), expected);
            if (!response.contains(expected)) {
                throw new IOException("the response lacks " + expected + ": " + quote(response));
            }
            if (!step.variable().isEmpty()) {
                variables.set(step.variable(), step.field().isEmpty() ? response : field(response, step.field()));
            }
            return response;
        } catch (IOException failure) {
            close(connections);
            throw new IOException(
                    executable + ": " + step.verb() + " " + step.argument() + ": " + failure.getMessage(), failure);
        }
    }

    private String execute(Step step, String argument, String expected) throws IOException {
        String body =
                variables.expand(step.verb() == Step.Verb.FILE ? step.body().replace("\\n", "\n") : step.body());
        String token = variables.get(step.token());
        switch (step.verb()) {
            case GET, GZIP, HTTPS -> {
                return read(step, Requests.withToken(Requests.get(filtered(argument, body)), token));
            }
            case PUT, POST, DELETE -> {
                byte[] request = Requests.request(step.verb().name(), argument, body.getBytes(ISO_8859_1));
                return text(connection(step).download(Requests.withToken(request, token)));
            }
            case WATCH -> {
                return watch(step, filtered(argument, body), token, expected);
            }
            case DNS, NXDOMAIN -> {
                return lookUp(step, argument, body);
            }
            case RUN, REPORT -> {
                return command(step, (argument + " " + body).strip(), token);
            }
            case USE -> {
                return run(table.macro(argument));
            }
            case XDS -> {
                for (int left = Integer.parseInt(argument); left > 0; left--) {
                    xdsResponses.await(expected);
                }
                return expected;
            }
            case FILE -> write(argument, body);
            case START -> start(argument, body);
            case RESTART -> agent(step).restart();
            case FILL -> new DataSet(size, agent(step).port(Agent.HTTP), token).fill(argument, body);
            case CONNECT -> connectSidecars(step, token);
            case WAIT -> Pause.ofMillis(Integer.parseInt(argument));
        }
        return "";
    }

    private static String filtered(String path, String filter) {
        return filter.isEmpty()
                ? path
                : path + (path.contains("?") ? "&" : "?") + "filter=" + URLEncoder.encode(filter, ISO_8859_1);
    }

    private String read(Step step, byte[] request) throws IOException {
        if (step.verb() == Step.Verb.GET) {
            return text(connection(step).download(request));
        }
        if (step.verb() == Step.Verb.HTTPS) {
            try (SimpleClient client =
                    SimpleClient.overTls(files.trustingContext(), agent(step).port(Agent.HTTPS), TIMEOUT)) {
                return text(client.download(request));
            }
        }
        byte[] body = connection(step).download(Requests.withHeader(request, "Accept-Encoding: gzip"));
        // An agent may leave a small or incompressible response as it is.
        try (InputStream plain = new ByteArrayInputStream(body);
                InputStream in = body.length > 0 && body[0] == (byte) GZIPInputStream.GZIP_MAGIC
                        ? new GZIPInputStream(plain)
                        : plain) {
            return text(in.readAllBytes());
        }
    }

    private SimpleClient connection(Step step) throws IOException {
        SimpleClient client = connections.get(step.agent());
        if (client == null) {
            client = new SimpleClient(agent(step).port(Agent.HTTP), TIMEOUT);
            connections.put(step.agent(), client);
        }
        return client;
    }

    /** The first step with a path starts its blocking query, and later ones wait for a result with the expected text. */
    private String watch(Step step, String path, String token, String expected) throws IOException {
        BlockingWatcher watcher = watchers.get(step.agent() + path);
        if (watcher == null) {
            watchers.put(step.agent() + path, new BlockingWatcher(agent(step).port(Agent.HTTP), path, token, TIMEOUT));
            return "";
        }
        return watcher.await(result -> result.body().contains(expected)).body();
    }

    private String lookUp(Step step, String name, String options) throws IOException {
        byte[] query = options.startsWith("SRV")
                ? DnsQueries.srv(name)
                : options.startsWith("PTR") ? DnsQueries.reverse(name) : DnsQueries.addresses(name);
        ByteBuffer response = options.endsWith("TCP")
                ? DnsQueries.exchangeOverTcp(agent(step).port(Agent.DNS), query, TIMEOUT)
                : DnsQueries.exchange(agent(step).port(Agent.DNS), query, TIMEOUT);
        if (step.verb() == Step.Verb.DNS ? !DnsQueries.hasAnswers(response) : !DnsQueries.isMissing(response)) {
            throw new IOException("the DNS response has the wrong code, or no answer");
        }
        return ISO_8859_1.decode(response).toString();
    }

    private String command(Step step, String arguments, String token) throws IOException {
        List<String> line = new ArrayList<>(List.of(arguments.split(" ", -1)));
        line.addFirst(executable);
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(files.directory().toFile()).redirectErrorStream(true);
        builder.environment().put("CONSUL_HTTP_ADDR", variables.get(step.agent()) + ":" + Agent.HTTP);
        builder.environment().put("CONSUL_HTTP_TOKEN", token);
        // The options are meant for the agents, and could turn off a command's startup cache.
        builder.environment().remove("PRAETOR_JAVA_OPTIONS");
        Process process = builder.start();
        process.getOutputStream().close();
        String output = text(process.getInputStream().readAllBytes());
        int status = process.onExit().join().exitValue();
        // A report's exit status is its verdict.
        if (status > (step.verb() == Step.Verb.REPORT ? 2 : 0)) {
            throw new IOException("exit status " + status + ": " + quote(output));
        }
        return output;
    }

    private void write(String name, String content) throws IOException {
        Path file = files.directory().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content, ISO_8859_1);
    }

    private void start(String name, String configuration) throws IOException {
        write(name + "/role.json", configuration);
        variables.set(name, addresses.get(agents.size()));
        agents.put(name, new Agent(executable, name, variables.get(name), files, variables));
    }

    /** Replaces all sidecars with new ones, and waits until each has its listeners. */
    private void connectSidecars(Step step, String token) throws IOException {
        if (sidecars != null) {
            sidecars.close();
        }
        SidecarFleet fleet = new SidecarFleet(agent(step).port(Agent.GRPC), xdsResponses);
        sidecars = fleet;
        DataSet data = new DataSet(size, agent(step).port(Agent.HTTP), token);
        for (int number = 0; number < size.meshed() * DataSet.INSTANCES; number++) {
            int service = number / DataSet.INSTANCES;
            fleet.connect(
                    data.node(number),
                    "svc-%d-%d-proxy".formatted(service, number % DataSet.INSTANCES),
                    DataSet.sidecarToken(service),
                    data.upstreams(service));
        }
        for (long started = System.nanoTime(); !fleet.isReady(); Pause.ofMillis(RETRY_MILLIS)) {
            if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw new IOException("not all sidecars have received their listeners");
            }
        }
    }

    private Agent agent(Step step) {
        Agent agent = agents.get(step.agent());
        if (agent == null) {
            throw new IllegalArgumentException("unknown agent: " + step.agent());
        }
        return agent;
    }

    private static String field(String json, String name) throws IOException {
        Matcher value = Pattern.compile("\"" + name + "\": ?\"?([^\",}]+)").matcher(json);
        if (!value.find()) {
            throw new IOException("the response lacks the field " + name + ": " + quote(json));
        }
        return value.group(1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    static String quote(String response) {
        return response.substring(0, Math.min(response.length(), QUOTED_CHARS));
    }

    /** Closes the connections of a row, so that its blocking queries do not add to the next one. */
    void endRow() throws IOException {
        close(connections);
        close(watchers);
    }

    private static void close(Map<String, ? extends Closeable> resources) throws IOException {
        for (Closeable resource : resources.values()) {
            resource.close();
        }
        resources.clear();
    }

    @Override
    public void close() throws IOException {
        close(agents);
        endRow();
        if (sidecars != null) {
            sidecars.close();
        }
        AgentProcess.deleteRecursively(files.directory());
    }
}
