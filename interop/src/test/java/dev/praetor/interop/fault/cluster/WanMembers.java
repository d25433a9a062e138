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
 * @param here the observing cluster
 * @param datacenter the remote datacenter, which has the same number of servers
 */
record WanMembers(Cluster here, String datacenter) {

    /** A key that {@link Cluster#awaitWritable} writes. */
    private static final String PROBE = "/v1/kv/fault-probe";

    /** The status code for an alive member in {@code /v1/agent/members}. */
    private static final String ALIVE = "1";

    /** Returns whether every local server sees all remote servers as alive and can forward requests to them. */
    boolean areReached() {
        return here.servers().stream()
                .allMatch(server -> alive(server) == here.layout().servers() && response(server));
    }

    /** Returns whether no local server sees a remote server as alive. A restarted server may not know them at all. */
    boolean areLost() {
        return here.servers().stream().allMatch(server -> alive(server) == 0);
    }

    private boolean response(ServerProcess server) {
        try (HttpConnection line = here.line(server, datacenter)) {
            return line.get(PROBE).ok();
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Returns how long a request to the remote datacenter takes to complete or fail. */
    Duration responseTime() {
        long started = System.nanoTime();
        try (HttpConnection line = here.line(here.servers().getFirst(), datacenter)) {
            line.get(PROBE);
        } catch (IOException late) {
            // Only the elapsed time matters.
        }
        return Duration.ofNanos(System.nanoTime() - started);
    }

    /** Returns how many remote servers this server considers alive, or -1 if the request fails. */
    private long alive(ServerProcess server) {
        try (HttpConnection line = here.line(server)) {
            HttpResponse response = line.get("/v1/agent/members?wan=1");
            return response.ok() ? alive(response.body()) : -1;
        } catch (IOException silent) {
            return -1;
        }
    }

    private long alive(String body) {
        List<?> members = (List<?>) Objects.requireNonNull(JsonTree.parse(body.getBytes(StandardCharsets.UTF_8)));
        return members.stream()
                .map(member -> (Map<?, ?>) member)
                .filter(member -> datacenter.equals(((Map<?, ?>) member.get("Tags")).get("dc")))
                .filter(member -> ALIVE.equals(String.valueOf(member.get("Status"))))
                .count();
    }
}
