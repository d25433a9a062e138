package dev.praetor.interop.fault.workload;

import dev.praetor.client.Key;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.Versioned;
import dev.praetor.interop.fault.check.KvCall;
import dev.praetor.interop.fault.check.KvEntry;
import dev.praetor.interop.fault.check.KvResponse;
import dev.praetor.interop.fault.check.Operation;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Writes the keys of the {@link KvClient}s through the Java client, which knows all servers. Only an
 * {@link UncertainException} is an unknown outcome. So the history is not linearizable if a write takes effect twice, after
 * its call has returned, or despite another exception. Owned by its thread.
 */
final class JavaWriter implements Client {

    /** Shorter than most pauses, so that requests time out while they wait in a frozen server. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final int number;
    private final PraetorClient client;
    private final SplittableRandom random;
    private final Groups groups;
    private final Tally tally;
    private final List<Operation<KvCall, KvResponse>> history = new ArrayList<>();
    private int values;

    JavaWriter(int number, Cluster cluster, SplittableRandom random, Groups groups, Tally tally) {
        this.number = number;
        this.client = builder(cluster, number).timeout(TIMEOUT).build();
        this.random = random;
        this.groups = groups;
        this.tally = tally.withPrefix("Java ");
    }

    /** Returns a builder with the addresses of all servers. Consecutive numbers list different servers first. */
    static PraetorClient.Builder builder(Cluster cluster, int number) {
        List<ServerProcess> servers = new ArrayList<>(cluster.servers());
        Collections.rotate(servers, number);
        return PraetorClient.builder()
                .addresses(servers.stream().map(ServerProcess::url).toArray(String[]::new));
    }

    List<Operation<KvCall, KvResponse>> history() {
        return history;
    }

    @Override
    public boolean step() {
        String group = groups.at(random.nextInt(groups.size()));
        String name = "k" + random.nextInt(KvClient.KEYS);
        String key = group + "/" + name;
        String value = "j" + number + "-" + values++;
        try {
            return switch (random.nextInt(5)) {
                case 0 -> swap(group, name, value);
                case 1 ->
                    record(new KvCall.Delete(group, name), () -> {
                        client.keys().delete(key);
                        return new KvResponse.Done();
                    });
                case 2 ->
                    record(new KvCall.Transaction(group, List.of(new KvCall.Step.Write(name, value))), () -> {
                        client.transaction().put(key, value).commit();
                        return new KvResponse.Committed(Map.of());
                    });
                default ->
                    record(new KvCall.Put(group, name, value), () -> {
                        client.keys().put(key, value);
                        return new KvResponse.Done();
                    });
            };
        } catch (UnreachableException | RefusedException notApplied) {
            tally.count("write not applied");
            return false;
        }
    }

    private boolean swap(String group, String name, String value) {
        Key<String> key = Key.text(group + "/" + name);
        Versioned<String> seen = client.keys().read(key).orElse(null);
        return record(
                new KvCall.Swap(group, name, seen == null ? null : new KvEntry(seen.value(), seen.index()), value),
                () -> new KvResponse.Swapped(
                        seen == null
                                ? client.keys().putIfAbsent(key, value)
                                : client.keys().replace(seen, value)));
    }

    private boolean record(KvCall call, Supplier<KvResponse> write) {
        long called = System.nanoTime();
        try {
            KvResponse response = write.get();
            history.add(new Operation<>(number, call, response, called, System.nanoTime()));
            tally.count("write acknowledged");
            return true;
        } catch (UncertainException unknown) {
            history.add(Operation.open(number, call, called));
            groups.recordUnknown(call.group());
            tally.count("write unknown");
            return false;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
