package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.InstanceReportCodec;
import dev.praetor.model.wire.Codecs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@code kv status}: lists the instances that follow a prefix, and whether they have applied its keys. */
public final class KvStatusCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = ReportFormat.of(flags);
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);
    private final Setting<Boolean> unmasked =
            flags.bool("unmasked", "Prints the stored values that a reason quotes, instead of ***.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.size() > 1) {
            return terminal.fail("Too many arguments (expected 1, got " + rest.size() + ")");
        }
        String name = rest.isEmpty() ? "" : rest.getFirst().replaceFirst("^/", "");
        // The slash keeps "shop" from matching "shop-dev/". The prefixes that cover a key of this name still match.
        String prefix = name.isEmpty() || name.endsWith("/") ? name : name + "/";
        ConsulClient client = requests.connect(terminal);
        try {
            AgentResponse response =
                    client.get(requests.read(ConfigReport.PATH, terminal).with("prefix", prefix));
            if (response.status() == 404) {
                return terminal.fail("The agent does not support config reports. It runs Consul.");
            }
            List<InstanceReport> reports = response.decode(Codecs.list(InstanceReportCodec.INSTANCE));
            boolean isEmpty = reports.isEmpty();
            Function<String, Target> target = path -> requests.read(path, terminal);
            List<Candidate> candidates = active(new Candidates(client, target), prefix);
            MaskedReasons masked = new MaskedReasons(client, target, List.of(), "");
            Function<InstanceReport, String> reasons = unmasked.get() ? InstanceReport::reason : masked::of;
            List<Object> json = new ArrayList<>();
            for (Map<String, @Nullable Object> row : response.objects()) {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>(row);
                InstanceReport report = reports.get(json.size());
                fields.put("Reason", reasons.apply(report));
                candidates.stream()
                        .filter(candidate -> isCanary(report, candidate))
                        .forEach(candidate -> fields.put("CanaryOf", candidate.id()));
                json.add(fields);
            }
            if (!format.printJson(json, terminal) && !isEmpty) {
                terminal.out().println(ReportText.table(reports, reasons));
            }
            if (!format.isJson()) {
                candidates.forEach(candidate -> terminal.out().println("\n" + ReportText.describe(candidate)));
            }
            if (!AclFiltering.of(client, response).report(Listing.CONFIG_REPORTS, terminal)
                    && isEmpty
                    && !format.isJson()) {
                terminal.error()
                        .println(
                                name.isEmpty()
                                        ? "No instance has reported."
                                        : "No instance has reported on " + GoQuote.quote(name) + ".");
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error listing config reports: " + e.getMessage());
        }
    }

    private static List<Candidate> active(Candidates candidates, String prefix) throws ClientException {
        try {
            return candidates.list(prefix);
        } catch (ClientException e) {
            if (Candidates.isUnsupported(e)) {
                return List.of();
            }
            throw e;
        }
    }

    private static boolean isCanary(InstanceReport report, Candidate candidate) {
        return candidate.canaries().stream()
                .anyMatch(canary -> canary.node().equalsIgnoreCase(report.node())
                        && canary.serviceId().equalsIgnoreCase(report.serviceId()));
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor kv status [options] [KEY_OR_PREFIX]

              Lists the service instances that follow a key or prefix, and whether each has
              applied its latest version, rejected it or needs a restart. An instance is
              pending until it reports on the latest version. While "kv sync -canary" runs,
              the output also shows its candidate and canaries.

                  $ praetor kv status config/shop

              The token needs service:read, and key:read on the prefixes that the instances
              follow.\
            """);
    }
}
