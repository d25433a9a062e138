package dev.praetor.bench.agents;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.time.Time;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.model.join.JoinRequest;
import dev.praetor.model.join.JoinRequestCodec;
import dev.praetor.model.join.JoinResponse;
import dev.praetor.model.join.JoinResponseCodec;
import dev.praetor.model.join.JoinToken;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.rpc.Loops;
import dev.praetor.server.join.NodeClaim;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Enrolls simulated agents, and owns the event loop and the timers that they share. Thread-safe. */
public final class SimulatedFleet implements Closeable {

    /** Enough for the leader to batch the enrollments' writes. */
    private static final int ENROLLING_CLIENTS = 16;

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

    private final SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
    private final FleetTls tls;
    private final Loops loops = Loops.create(1);
    private final Time time = Time.system();
    private final RetryPacer heartbeatRetries = new RetryPacer(time.timers(), loops.of(0));

    /** A queue of its own, so that thousands of probes and repeated requests do not delay the heartbeats' retries. */
    private final RetryPacer otherRetries = new RetryPacer(time.timers(), loops.of(0));

    private final Queue<SimulatedAgent> agents = new ConcurrentLinkedQueue<>();
    private final AtomicInteger nextNumber = new AtomicInteger();
    private volatile boolean closed;

    public SimulatedFleet() throws IOException {
        tls = new FleetTls(key);
        heartbeatRetries.start();
        otherRetries.start();
    }

    /**
     * Starts to get a certificate and a token for each agent, with the request that {@code praetor join} sends. The agents
     * are not started.
     *
     * @param server an HTTP address
     * @param joinToken must allow that many uses
     * @return one result for each of the clients that share the work
     */
    public List<Future<?>> enroll(InetSocketAddress server, String joinToken, int count) {
        String secret = JoinToken.parse(joinToken).secret();
        String csr =
                SigningRequest.forLeaf(key, new SubjectNames(List.of(), List.of(), List.of(GoAddress.of("127.1.0.1"))));
        List<Future<?>> clients = new ArrayList<>();
        for (int each = 0; each < ENROLLING_CLIENTS; each++) {
            FutureTask<Boolean> client = new FutureTask<>(() -> enrollRemaining(server, secret, csr, count));
            Thread.ofPlatform().daemon().name("enroll-" + each).start(client);
            clients.add(client);
        }
        return clients;
    }

    private boolean enrollRemaining(InetSocketAddress server, String secret, String csr, int count) throws IOException {
        try (SimpleClient client = new SimpleClient(server, REQUEST_TIMEOUT)) {
            for (int number = nextNumber.getAndIncrement();
                    number < count && !closed;
                    number = nextNumber.getAndIncrement()) {
                String node = "agent-" + number;
                byte[] request =
                        JsonWriter.encode(new JoinRequest(secret, node, csr, 0, true), JoinRequestCodec.INSTANCE);
                byte[] response = client.download(Requests.post("/v1/praetor/join", new String(request, UTF_8)));
                Credentials credentials = credentials(
                        number, node, JsonReader.decode(response, JoinResponseCodec.INSTANCE, JsonMode.LENIENT));
                agents.add(new SimulatedAgent(
                        credentials, loops, tls.of(credentials), time.timers(), heartbeatRetries, otherRetries));
            }
        }
        return true;
    }

    private static Credentials credentials(int number, String node, JoinResponse response) throws IOException {
        NodeClaim claim =
                NodeClaim.of(Certificate.parse(response.certificate()).names().uris());
        if (claim == null) {
            throw new IOException("the certificate of " + node + " does not name a node");
        }
        return new Credentials(number, node, response.certificate(), claim.id(), response.agentToken());
    }

    /** Returns the agents that have enrolled. */
    public List<SimulatedAgent> agents() {
        return List.copyOf(agents);
    }

    /** Returns the number of TLS handshakes that the agents have begun. */
    public long dials() {
        return tls.dials();
    }

    /** Returns the number of TLS handshakes that the agents have completed. */
    public long handshakes() {
        return tls.handshakes();
    }

    /** Returns the longest delay of the agents' event loop since the previous call. */
    public Duration takeLongestStall() {
        return heartbeatRetries.takeLongestStall();
    }

    @Override
    public void close() {
        closed = true;
        agents.forEach(SimulatedAgent::kill);
        time.timers().close();
        loops.close();
    }
}
