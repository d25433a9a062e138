package dev.praetor.interop.snapshot;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Watches a URL with blocking queries until closed. Retries failed requests and records every time the index goes
 * backwards. Any thread may read its state.
 */
final class Watcher implements AutoCloseable {

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private static final long RETRY_MILLIS = 20;

    private final String url;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final List<String> indexRegressions = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private volatile Seen seen = new Seen(0, "");

    /** The latest response. The index is 0 before the first response, and the body is empty if nothing was found. */
    record Seen(long index, String body) {}

    private Watcher(String url) {
        this.url = url;
        thread = Thread.ofVirtual().name("watcher of " + url).unstarted(this::run);
    }

    /** Starts watching. */
    static Watcher of(String url) {
        Watcher watcher = new Watcher(url);
        watcher.thread.start();
        return watcher;
    }

    private void run() {
        boolean running = true;
        while (running) {
            try {
                running = poll() || !closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException closing) {
                running = false;
            }
        }
    }

    /** Runs one blocking query and returns whether it received a valid response. */
    private boolean poll() throws InterruptedException {
        Seen last = seen;
        String separator = url.contains("?") ? "&" : "?";
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + separator + "wait=30s&index=" + last.index()))
                .build();
        try {
            HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
            OptionalLong index = response.headers().firstValueAsLong("X-Consul-Index");
            boolean answered = (response.statusCode() == 200 || response.statusCode() == 404) && index.isPresent();
            if (answered) {
                if (index.getAsLong() < last.index()) {
                    indexRegressions.add(url + ": " + last.index() + ", then " + index.getAsLong());
                }
                seen = new Seen(index.getAsLong(), response.body().strip());
            }
            return answered;
        } catch (IOException e) {
            return false;
        }
    }

    String url() {
        return url;
    }

    Seen seen() {
        return seen;
    }

    /** Describes each time the index went backwards. */
    List<String> indexRegressions() {
        return indexRegressions;
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
    }
}
