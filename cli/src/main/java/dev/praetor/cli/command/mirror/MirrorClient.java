package dev.praetor.cli.command.mirror;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.command.kv.StoredKeys;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.ConfigReportCodec;
import dev.praetor.model.wire.JsonWriter;
import java.time.Duration;

/** The mirror's requests. Each has a timeout, so that a silent agent cannot keep a canary on its candidate. */
record MirrorClient(ConsulClient agent, ScopedRequests requests, Terminal terminal, Timers timers, Subject subject) {

    /** The time for a read, apart from its wait. */
    static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

    /** @param serviceId empty if the mirror sends no reports */
    record Subject(String prefix, String node, String serviceId) {}

    /** @param header the response's {@link Candidate#HEADER}, or empty */
    record Revision(long index, String header) {

        /** Returns the candidate's ID, or an empty string for the stored version. */
        String candidate() {
            return Candidate.isId(header) ? header : "";
        }
    }

    record Read(StoredKeys keys, Revision revision) {}

    /** Reads the stored version, even if the instance is a canary. */
    Read readStored() throws ClientException {
        return read(key(subject.prefix()), READ_TIMEOUT);
    }

    /** Sends a blocking query as the instance. An index of 0 does not block. */
    Read await(long index, Duration wait, Duration timeout) throws ClientException {
        Target target = key(subject.prefix())
                .withIfSet("service-id", subject.serviceId())
                .withIfSet("node", subject.node());
        if (index != 0) {
            target.with("index", Long.toUnsignedString(index)).with("wait", GoDuration.format(wait));
        }
        return read(target, timeout);
    }

    void report(Revision revision, Result result) throws ClientException {
        ConfigReport report = new ConfigReport(
                subject.node(),
                subject.serviceId(),
                subject.prefix(),
                revision.index(),
                result.reportStatus(),
                result.reason(),
                revision.header());
        agent.withTimeout(timers, REPORT_TIMEOUT)
                .put(
                        requests.target(ConfigReport.PATH, terminal),
                        JsonWriter.encode(report.withShortReason(), ConfigReportCodec.INSTANCE))
                .requireSuccess();
    }

    void withdraw() throws ClientException {
        if (subject.serviceId().isEmpty()) {
            return;
        }
        Target target = requests.target(ConfigReport.PATH, terminal)
                .with("service-id", subject.serviceId())
                .with("prefix", subject.prefix())
                .withIfSet("node", subject.node());
        agent.withTimeout(timers, REPORT_TIMEOUT).delete(target).requireSuccess();
    }

    private Read read(Target target, Duration timeout) throws ClientException {
        ConsulClient client = agent.withTimeout(timers, timeout);
        AgentResponse response = client.get(target.with("recurse", ""));
        StoredKeys keys = StoredKeys.of(response, client, subject.prefix(), this::key);
        return new Read(keys, new Revision(keys.index(), response.headers().getOrDefault("x-praetor-candidate", "")));
    }

    private Target key(String key) {
        return requests.read("/v1/kv/" + key, terminal);
    }
}
