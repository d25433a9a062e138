package dev.praetor.agent.config.key;

import static java.time.Duration.ofMinutes;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Settings for services, health checks and watches. */
public final class ServiceKeys {

    static final KeyGroup KEYS = new KeyGroup("Services and checks", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<List<Map<String, Object>>> SERVICES = RELOADABLE
            .objects("services", Kind.OBJECTS)
            .singular("service")
            .doc("Services to register. A `service` block adds one.");
    public static final Key<List<Map<String, Object>>> CHECKS = RELOADABLE
            .objects("checks", Kind.OBJECTS)
            .singular("check")
            .doc("Health checks to register. A `check` block adds one.");
    public static final Key<List<Map<String, Object>>> WATCHES =
            RELOADABLE.objects("watches", Kind.ANYTHINGS).doc("Watches to run, each with a `type` and a handler.");
    public static final Key<Duration> CHECK_UPDATE_INTERVAL = KEYS.duration(
                    "check_update_interval", ofMinutes(5), "CheckUpdateInterval")
            .scope(Scope.AGREE)
            .nonPositive(NonPositive.ZERO)
            .doc("Delay before syncing a check when only its output has changed.");
    public static final Key<Integer> CHECK_OUTPUT_MAX_SIZE = KEYS.integer(
                    "check_output_max_size", 4096, "CheckOutputMaxSize")
            .scope(Scope.AGREE)
            .doc("Bytes of output to keep per check.");
    public static final Key<Boolean> DISABLE_EARLY_PROBES = KEYS.flag("disable_early_probes", false)
            .doc("Runs this agent's checks only once per interval, as Consul does, and not also when they are new or"
                    + " their local port opens or closes. Also ignores overdue probes.");
    public static final Key<Boolean> DISCARD_CHECK_OUTPUT = RELOADABLE
            .flag("discard_check_output", false, "DiscardCheckOutput")
            .scope(Scope.AGREE)
            .doc("Stores check results without their output.");
    public static final Key<Boolean> ENABLE_SCRIPT_CHECKS = RELOADABLE
            .flag("enable_script_checks", false, "EnableRemoteScriptChecks")
            .doc("Allows script checks, including those registered through the HTTP API.");
    public static final Key<Boolean> ENABLE_LOCAL_SCRIPT_CHECKS =
            RELOADABLE.flag("enable_local_script_checks", false).doc("Allows script checks from configuration files.");

    private ServiceKeys() {}
}
