package dev.praetor.agent.http.page;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.http.HttpServer;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.HttpTimeouts;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Serves a configured web UI on a free port, with the files in the test resources under {@code dev/praetor/ui}. */
final class TestPage implements AutoCloseable {

    private final ExecutorService blocking = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient client = HttpClient.newHttpClient();
    private final HttpServer server;
    private final InetSocketAddress address;
    private final RuntimeConfig startupConfig;
    private volatile RuntimeConfig current;

    /** @param hcl settings of a development agent */
    TestPage(String hcl, Response.Header... configured) throws ConfigException, IOException {
        startupConfig = config(hcl);
        current = startupConfig;
        HttpSettings defaults = HttpSettings.defaults();
        HttpSettings settings = new HttpSettings(
                List.of(configured),
                List.of(),
                List.of(),
                0,
                true,
                defaults.discoveryMaxStale(),
                defaults.kvMaxValueSize(),
                defaults.txnMaxRequestLength(),
                0,
                defaults.handshakeTimeout(),
                false,
                true,
                "allow",
                false,
                defaults.queryTimes(),
                null,
                HttpTimeouts.NONE,
                0,
                0);
        Routes routes = new Routes();
        LiveSettings live = new LiveSettings(settings);
        WebUi.register(
                routes,
                startupConfig,
                () -> startupConfig.ui().reloadedTo(current.ui()),
                () -> startupConfig.get(AclKeys.ENABLED),
                live,
                blocking);
        server = new HttpServer(routes, live);
        address = server.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    static RuntimeConfig config(String hcl) throws ConfigException {
        return ConfigLoader.load(
                new ConfigSources(true, Map.of(), Map.of(), List.of(), "", List.of(hcl), List.of(), "host"),
                HostAddresses.ofThisMachine());
    }

    void reload(String hcl) throws ConfigException {
        current = config(hcl);
    }

    /**
     * @param headers alternating names and values
     */
    HttpResponse<byte[]> call(String method, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + address.getPort() + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    HttpResponse<byte[]> get(String path, String... headers) throws Exception {
        return call("GET", path, headers);
    }

    @Override
    public void close() {
        client.close();
        server.close();
        blocking.shutdownNow();
    }
}
