package dev.praetor.cli.command.demo;

import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.PlainClient;
import dev.praetor.cli.client.Target;
import dev.praetor.model.report.ConfigReport;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The sample application: three instances, each with a health check and a {@code kv mirror}. Thread-safe. */
final class Shop implements Closeable {

    static final String PREFIX = "shop/";
    static final String DATABASE_KEY = PREFIX + "database";
    static final String PRICE_KEY = PREFIX + "price";

    private final Workspace workspace;
    private final DemoCluster cluster;
    private final DemoApi api;
    private final Timers timers;
    private final Map<String, ShopInstance> instances = new ConcurrentHashMap<>();

    Shop(Workspace workspace, DemoCluster cluster, Timers timers) {
        this.workspace = workspace;
        this.cluster = cluster;
        this.api = cluster.api();
        this.timers = timers;
    }

    /** Returns once all instances are healthy. */
    void start(Narrator narrator) throws IOException, ClientException, InterruptedException {
        api.write(DATABASE_KEY, ShopInstance.DATABASE);
        api.write(PRICE_KEY, "25.00");
        List<String> ids = List.of("shop-1", "shop-2", "shop-3");
        copyFiles(ids);
        List<Workspace.Child> mirrors = new ArrayList<>();
        for (String id : ids) {
            ShopInstance instance = ShopInstance.start(workspace.path(id + "/current"));
            instances.put(id, instance);
            api.send("PUT", "/v1/agent/service/register", """
                {"Name": "shop", "ID": "%1$s", "Port": %2$s,
                 "Check": {"HTTP": "http://127.0.0.1:%2$s/", "Interval": "1s", "Timeout": "3s", "Status": "passing"}}
                """.formatted(id, instance.port()));
            String command = "kv mirror -service-id=" + id + " " + PREFIX + " " + id;
            narrator.command(command + " &");
            mirrors.add(cluster.startCommand(id, command));
        }
        Target reports = new Target(ConfigReport.PATH).with("prefix", PREFIX);
        Polling.await(
                "the shop to become healthy",
                mirrors,
                () -> countHealthy() == instances.size()
                        && api.get(reports).objects().size() == instances.size());
    }

    /** An instance fails without its files, which would start the web UI's health chart with an outage. */
    private void copyFiles(List<String> ids) throws IOException, InterruptedException {
        List<Workspace.Child> copies = new ArrayList<>();
        for (String id : ids) {
            copies.add(cluster.startCommand(id, "kv mirror -once " + PREFIX + " " + id));
        }
        for (Workspace.Child copy : copies) {
            if (copy.await() != 0) {
                throw new IOException("cannot copy the files of " + copy.name() + ":\n" + copy.tail());
            }
        }
    }

    /** Acts as one customer. It calls only the demo's own instances, whatever else the user has registered. */
    void order(long number) throws ClientException {
        List<ShopInstance> healthy = healthy();
        if (healthy.isEmpty()) {
            throw new ClientException("the shop has no healthy instance");
        }
        String price = call(healthy.get(Math.floorMod(number, healthy.size())))
                .requireSuccess()
                .text();
        api.write("orders/latest", "order " + number + " for $" + price);
    }

    int countHealthy() throws ClientException {
        return healthy().size();
    }

    private List<ShopInstance> healthy() throws ClientException {
        return api.passingInstances("shop").stream()
                .flatMap(id -> Stream.ofNullable(instances.get(id)))
                .toList();
    }

    int countCharging(String price) throws ClientException {
        int count = 0;
        for (ShopInstance instance : instances()) {
            count += call(instance).text().equals(price) ? 1 : 0;
        }
        return count;
    }

    private AgentResponse call(ShopInstance instance) throws ClientException {
        return PlainClient.of("127.0.0.1:" + instance.port())
                .withTimeout(timers, DemoApi.TIMEOUT)
                .get(new Target("/"));
    }

    Collection<ShopInstance> instances() {
        return instances.values();
    }

    @Override
    public void close() throws IOException {
        for (ShopInstance instance : instances()) {
            instance.close();
        }
    }
}
