package dev.praetor.interop.process;

import dev.praetor.interop.agent.TestAgent;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The series that Prometheus stores for one scrape of a job.
 *
 * @param values by series, such as {@code up{job="dc1",instance="s1"}}
 * @param counters the names of the metrics that only increase
 */
record Scrape(Map<String, Double> values, Set<String> counters) {

    /** Scrapes agents by instance name. A process that has exited has only the series {@code up}. */
    static Scrape of(Map<String, TestAgent> agents, String token) {
        Scrape scrape = new Scrape(new TreeMap<>(), new HashSet<>());
        agents.forEach((instance, agent) -> {
            String labels = "{job=\"dc1\",instance=\"" + instance + "\"";
            boolean alive = agent.process().isAlive();
            scrape.values.put("up" + labels + "}", alive ? 1.0 : 0.0);
            if (alive) {
                HttpResponse<String> response = agent.get("/v1/agent/metrics?format=prometheus&token=" + token);
                if (response.statusCode() != 200) {
                    throw new IllegalStateException("cannot scrape " + instance + ": " + response.body());
                }
                response.body().lines().forEach(line -> scrape.add(line, labels));
            }
        });
        return scrape;
    }

    private void add(String line, String targetLabels) {
        if (line.startsWith("#")) {
            if (line.startsWith("# TYPE ") && line.endsWith(" counter")) {
                counters.add(line.split(" ", -1)[2]);
            }
            return;
        }
        int space = line.lastIndexOf(' ');
        String[] series = line.substring(0, space).split("\\{", 2);
        values.put(
                series[0] + targetLabels + (series.length == 1 ? "}" : "," + series[1]),
                Double.parseDouble(line.substring(space + 1)));
    }

    static String name(String series) {
        return series.substring(0, series.indexOf('{'));
    }

    /** Adds up the series of a metric that have all of these labels. */
    double sum(String metric, String... labels) {
        return values.entrySet().stream()
                .filter(entry -> name(entry.getKey()).equals(metric))
                .filter(entry -> Stream.of(labels).allMatch(entry.getKey()::contains))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** Returns a copy with new values for the existing series of a metric. */
    Scrape with(String metric, ToDoubleFunction<String> valueOfSeries) {
        Map<String, Double> changed = new TreeMap<>(values);
        changed.replaceAll(
                (series, value) -> name(series).equals(metric) ? valueOfSeries.applyAsDouble(series) : value);
        return new Scrape(changed, counters);
    }

    /** Returns the value of another metric with the labels of a series, or NaN. */
    double beside(String series, String metric) {
        return values.getOrDefault(metric + series.substring(series.indexOf('{')), Double.NaN);
    }
}
