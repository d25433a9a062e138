package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Label;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The contents of Linux's {@code /proc} files at one time. Pure.
 *
 * @param meminfo {@code /proc/meminfo}
 * @param stat {@code /proc/stat}
 * @param uptime {@code /proc/uptime}
 */
record HostSample(String meminfo, String stat, String uptime) {

    static final HostSample EMPTY = new HostSample("", "", "");

    private static final Pattern SPACES = Pattern.compile("[:\\s]+");

    /** The columns of a CPU's line. The guest times that follow them are already included in the user times. */
    private static final List<String> CPU_TIMES =
            List.of("user", "nice", "system", "idle", "iowait", "irq", "softirq", "steal");

    /** A gauge's value. */
    record Reading(String name, double value, List<Label> labels) {}

    /** Returns the gauges that the files provide. CPU percentages cover the time since the previous sample. */
    List<Reading> readings(HostSample previous) {
        List<Reading> readings = new ArrayList<>();
        addMemory(readings);
        Map<String, long[]> before = table(previous.stat);
        table(stat).forEach((name, times) -> {
            if (name.startsWith("cpu") && !name.equals("cpu") && times.length >= CPU_TIMES.size()) {
                addCpu(name, before.getOrDefault(name, new long[times.length]), times, readings);
            }
        });
        int fraction = uptime.indexOf('.');
        if (fraction > 0) {
            readings.add(new Reading("host.uptime", Double.parseDouble(uptime.substring(0, fraction)), List.of()));
        }
        return readings;
    }

    private void addMemory(List<Reading> readings) {
        Map<String, long[]> rows = table(meminfo);
        ToDoubleFunction<String> bytes =
                name -> Arrays.stream(rows.getOrDefault(name, new long[0])).sum() * 1024.0;
        double total = bytes.applyAsDouble("MemTotal");
        if (total == 0) {
            return;
        }
        double used = total
                - Stream.of("MemFree", "Buffers", "Cached", "SReclaimable")
                        .mapToDouble(bytes)
                        .sum();
        readings.add(new Reading("host.memory.total", total, List.of()));
        readings.add(new Reading("host.memory.available", bytes.applyAsDouble("MemAvailable"), List.of()));
        readings.add(new Reading("host.memory.free", bytes.applyAsDouble("MemFree"), List.of()));
        readings.add(new Reading("host.memory.used", used, List.of()));
        readings.add(new Reading("host.memory.used_percent", 100 * used / total, List.of()));
    }

    private static void addCpu(String cpu, long[] before, long[] after, List<Reading> readings) {
        Map<String, Long> elapsed = new HashMap<>();
        for (int i = 0; i < CPU_TIMES.size(); i++) {
            // The kernel's iowait counter can decrease.
            elapsed.put(CPU_TIMES.get(i), Math.max(0, after[i] - before[i]));
        }
        long total = elapsed.values().stream().mapToLong(Long::longValue).sum();
        if (total == 0) {
            return;
        }
        ToDoubleFunction<String> percent = time -> 100.0 * elapsed.getOrDefault(time, 0L) / total;
        List<Label> labels = List.of(new Label("cpu", cpu));
        for (String time : List.of("user", "system", "idle", "iowait")) {
            readings.add(new Reading("host.cpu." + time, percent.applyAsDouble(time), labels));
        }
        double busy = 100 - percent.applyAsDouble("idle") - percent.applyAsDouble("iowait");
        readings.add(new Reading("host.cpu.total", busy, labels));
    }

    /** Maps the first word of each line to the numbers after it. */
    private static Map<String, long[]> table(String text) {
        Map<String, long[]> rows = new LinkedHashMap<>();
        text.lines()
                .map(line -> SPACES.split(line, -1))
                .forEach(words -> rows.put(
                        words[0],
                        Arrays.stream(words, 1, words.length)
                                .limit(CPU_TIMES.size())
                                .filter(word -> word.matches("[0-9]{1,18}"))
                                .mapToLong(Long::parseLong)
                                .toArray()));
        return rows;
    }
}
