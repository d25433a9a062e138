package dev.praetor.interop.fault.cluster;

import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One datacenter's view of another datacenter's servers in the WAN pool.
 *
 * @param local the observing cluster
 * @param datacenter the remote datacenter, which has the same number of servers
 */
record WanMembers(Cluster local, String datacenter) {

    /** A key that {@link Cluster#awaitWritable} writes. */
    private static final String PROBE = "/v1/kv/fault-probe";

    /** The status code for an alive member in {@code /v1/agent/members}. */
    private static final String ALIVE = "1";

    /** Returns whether every local server sees all remote servers as alive and can forward requests to them. */
    boolean areReachable() {
        return local.servers().stream()
                .allMatch(server -> countAlive(server) == local.layout().servers() && canForward(server));
    }

    /** Returns whether no local server sees a remote server as alive. A restarted server may not know them at all. */
    boolean areUnreachable() {
        return local.servers().stream().allMatch(server -> countAlive(server) == 0);
    }

    private boolean canForward(ServerProcess server) {
        try (HttpConnection connection = local.connect(server, datacenter)) {
            return connection.get(PROBE).ok();
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Returns how long a request to the remote datacenter takes to complete or fail. */
    Duration responseTime() {
        long started = System.nanoTime();
        try (HttpConnection connection = local.connect(local.servers().getFirst(), datacenter)) {
            connection.get(PROBE);
        } catch (IOException timeout) {
            // Only the elapsed time matters.
        }
        return Duration.ofNanos(System.nanoTime() - started);
    }

    /** Returns how many remote servers this server considers alive, or -1 if the request fails. */
    private long countAlive(ServerProcess server) {
        try (HttpConnection connection = local.connect(server)) {
            HttpResponse response = connection.get("/v1/agent/members?wan=1");
            return response.ok() ? countAlive(response.body()) : -1;
        } catch (IOException failure) {
            return -1;
        }
    }

    private long countAlive(String body) {
        List<?> members = (List<?>) Objects.requireNonNull(JsonTree.parse(body.getBytes(StandardCharsets.UTF_8)));
        return members.stream()
                .map(member -> (Map<?, ?>) member)
                .filter(member -> datacenter.equals(((Map<?, ?>) member.get("Tags")).get("dc")))
                .filter(member -> ALIVE.equals(String.valueOf(member.get("Status"))))
                .count();
    }
}
