package dev.praetor.cli.command.operator;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code operator autopilot set-config}: updates the given autopilot settings with check-and-set. */
public final class AutopilotSetConfigCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<Boolean> cleanup =
            flags.boolValue("cleanup-dead-servers", "Whether autopilot removes failed servers: `true|false`.");
    private final Setting<Duration> contact = flags.durationValue(
            "last-contact-threshold",
            "A server is unhealthy after this long without hearing from the leader, such as `200ms`.");
    private final Setting<Long> trailing = flags.unsignedValue(
            "max-trailing-logs", "A server is unhealthy when it is more than this many entries behind the leader.");
    private final Setting<Long> quorum =
            flags.unsignedValue("min-quorum", "Autopilot never shrinks the cluster below this many servers.");
    private final Setting<Duration> stabilization = flags.durationValue(
            "server-stabilization-time", "How long a new server must stay healthy to become a voter, such as `10s`.");
    private final Setting<String> zone =
            flags.value("redundancy-zone-tag", "Node metadata key that names each server's redundancy zone.");
    private final Setting<Boolean> migration = flags.boolValue(
            "disable-upgrade-migration",
            "Stored for compatibility with Consul Enterprise, and has no effect: `true|false`.");
    private final Setting<String> version =
            flags.value("upgrade-version-tag", "Stored for compatibility with Consul Enterprise, and has no effect.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        Map<String, @Nullable Object> settings;
        try {
            Target target = requests.read(AutopilotGetConfigCommand.PATH, terminal);
            settings = agent.get(target).object();
        } catch (ClientException e) {
            return terminal.fail("Error querying Autopilot configuration: " + e.getMessage());
        }
        try {
            Target target = requests.inDatacenter(AutopilotGetConfigCommand.PATH)
                    .with("cas", Fields.number(settings, "ModifyIndex"));
            if (!agent.put(target, updatedJson(settings)).isTrue()) {
                return terminal.fail("Configuration could not be atomically updated, please try again");
            }
        } catch (ClientException e) {
            return terminal.fail("Error setting Autopilot configuration: " + e.getMessage());
        }
        terminal.out().println("Configuration updated!");
        return 0;
    }

    /** Returns the current settings as JSON, overridden by the flags that are set. */
    private byte[] updatedJson(Map<String, @Nullable Object> current) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("CleanupDeadServers", flag(cleanup, current, "CleanupDeadServers"));
        fields.put("LastContactThreshold", duration(contact, current, "LastContactThreshold"));
        fields.put("MaxTrailingLogs", number(trailing, current, "MaxTrailingLogs"));
        fields.put("MinQuorum", number(quorum, current, "MinQuorum"));
        fields.put("ServerStabilizationTime", duration(stabilization, current, "ServerStabilizationTime"));
        fields.put("RedundancyZoneTag", text(zone, current, "RedundancyZoneTag"));
        fields.put("DisableUpgradeMigration", flag(migration, current, "DisableUpgradeMigration"));
        fields.put("UpgradeVersionTag", text(version, current, "UpgradeVersionTag"));
        fields.put("CreateIndex", new JsonNumber(Fields.number(current, "CreateIndex")));
        fields.put("ModifyIndex", new JsonNumber(Fields.number(current, "ModifyIndex")));
        return IndentedJson.compact(fields);
    }

    private static boolean flag(Setting<Boolean> setting, Map<String, @Nullable Object> current, String name) {
        return setting.isGiven() ? setting.get() : Fields.flag(current, name);
    }

    private static JsonNumber number(Setting<Long> setting, Map<String, @Nullable Object> current, String name) {
        return new JsonNumber(setting.isGiven() ? Long.toUnsignedString(setting.get()) : Fields.number(current, name));
    }

    private static String duration(Setting<Duration> setting, Map<String, @Nullable Object> current, String name) {
        return setting.isGiven() ? GoDuration.format(setting.get()) : Fields.text(current, name);
    }

    private static String text(Setting<String> setting, Map<String, @Nullable Object> current, String name) {
        return setting.isGiven() ? setting.get() : Fields.text(current, name);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator autopilot set-config [options]

              Updates the autopilot configuration. Settings that you omit keep their values.

              -redundancy-zone-tag works in Praetor, although its description, which is
              Consul's, calls it Enterprise-only. An empty value disables zones.\
            """);
    }
}
