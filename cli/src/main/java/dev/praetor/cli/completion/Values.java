package dev.praetor.cli.completion;

import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.history.HistoryKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Knows what the flags and arguments of one command take. The results need not match the prefix. */
public final class Values {

    private static final Set<String> FILE_FLAGS =
            Set.of("client-cert", "client-key", "envoy-binary", "filename", "new-cert", "new-key", "output", "socket");

    /** Flags that are named like file flags, but take part of a URL. */
    private static final Set<String> URL_PATHS = Set.of("prometheus-scrape-path", "ui-content-path");

    private final String command;
    private final Map<String, String> given;
    private final Names names;

    /** See {@link Names} for the parameters. */
    public Values(String command, Map<String, String> given, Terminal terminal, Duration timeout) {
        this.command = command;
        this.given = given;
        this.names = new Names(given, terminal, timeout);
    }

    public List<String> ofFlag(String flag, String prefix) {
        if (prefix.startsWith("@")) {
            return dataFiles(prefix);
        }
        if (FILE_FLAGS.contains(flag) || (flag.matches(".+-(file|dir|path)") && !URL_PATHS.contains(flag))) {
            return names.files(prefix);
        }
        return switch (flag) {
            case "bind-type" -> List.of("node", "policy", "role", "service", "templated-policy");
            case "capture" -> List.of("agent", "host", "logs", "members", "metrics", "pprof");
            case "config-format" -> List.of("hcl", "json");
            case "datacenter" -> command.equals("agent") ? List.of() : names.datacenters();
            case "format" -> ReportFormat.NAMES;
            case "gateway" -> List.of("api", "ingress", "mesh", "terminating");
            case "keep" -> List.of("consul", "praetor");
            case "log-level" -> List.of("debug", "error", "info", "trace", "warn");
            case "method" -> names.field("/v1/acl/auth-methods", "Name");
            case "near" -> nodes();
            case "node" -> command.equals("agent") || command.startsWith("tls ") ? List.of() : nodes();
            case "passingonly" -> List.of("false", "true");
            case "policy-name", "append-policy-name" -> names.field("/v1/acl/policies", "Name");
            case "prefix" -> names.keys(prefix);
            case "role-name", "append-role-name" -> names.field("/v1/acl/roles", "Name");
            case "service" -> command.equals("maint") ? names.localServiceIds() : names.services();
            case "service-identity", "append-service-identity", "ingress-gateway" -> names.services();
            case "sidecar-for", "proxy-id" -> names.localServiceIds();
            case "state" -> List.of("any", "critical", "passing", "warning");
            case "status" -> List.of("alive", "failed", "leaving", "left");
            case "token-locality" -> List.of("global", "local");
            default -> ofAmbiguousFlag(flag, prefix);
        };
    }

    /** Covers the flags whose meaning depends on the command. */
    private List<String> ofAmbiguousFlag(String flag, String prefix) {
        return switch (command + " -" + flag) {
            case "acl auth-method create -type" -> List.of("aws-iam", "jwt", "kubernetes", "oidc");
            case "acl auth-method read -name", "acl auth-method update -name", "acl auth-method delete -name" ->
                ofFlag("method", prefix);
            case "acl policy read -name", "acl policy update -name", "acl policy delete -name" ->
                ofFlag("policy-name", prefix);
            case "acl role read -name", "acl role update -name", "acl role delete -name" -> ofFlag("role-name", prefix);
            case "config list -kind", "config read -kind", "config delete -kind" -> EntryKind.names();
            case "config read -name", "config delete -name" ->
                EntryKind.of(given.getOrDefault("kind", "")) == null
                        ? List.of()
                        : names.field("/v1/config/" + given.get("kind"), "Name");
            case "connect expose -protocol" -> List.of("grpc", "http", "http2", "tcp");
            case "history -kind" ->
                Stream.of(HistoryKind.values()).map(HistoryKind::text).toList();
            case "history -name", "history erase -name", "rollback -name", "watch -key" -> names.keys(prefix);
            case "peering read -name", "peering delete -name", "peering exported-services -name" ->
                names.field("/v1/peerings", "Name");
            case "rollback -kind" -> List.of("config", "key");
            case "services deregister -id" -> names.localServiceIds();
            case "services export -name" -> names.services();
            case "kv export -dir", "tls cert create -ca", "tls cert create -key" -> names.files(prefix);
            case "watch -type" -> List.of("checks", "event", "key", "keyprefix", "nodes", "service", "services");
            default -> List.of();
        };
    }

    /** Returns the candidates for a positional argument. Positions count from 0. */
    public List<String> ofArgument(int position, String prefix) {
        if (prefix.startsWith("@")) {
            return dataFiles(prefix);
        }
        return switch (command) {
            case "kv get", "kv put", "kv delete", "kv export", "kv status", "lock" ->
                position == 0 ? names.keys(prefix) : List.of();
            case "kv mirror" -> {
                if (position == 0) {
                    yield names.keys(prefix);
                }
                yield position == 1 ? names.files(prefix) : List.of();
            }
            case "kv sync" -> {
                if (position == 0) {
                    yield names.files(prefix);
                }
                yield position == 1 ? names.keys(prefix) : List.of();
            }
            case "intention create" -> given.containsKey("file") ? names.files(prefix) : services(position, 2);
            case "intention check", "intention delete", "intention get", "connect explain" -> services(position, 2);
            case "catalog instances", "intention match", "status" -> services(position, 1);
            case "rtt" -> position < 2 ? nodes() : List.of();
            case "force-leave" -> position == 0 ? names.field("/v1/agent/members", "Name") : List.of();
            case "acl set-agent-token" ->
                position == 0
                        ? List.of(
                                "agent",
                                "config_file_service_registration",
                                "default",
                                "dns",
                                "recovery",
                                "replication")
                        : List.of();
            case "acl bootstrap",
                    "config write",
                    "operator raft repair",
                    "services deregister",
                    "services register",
                    "snapshot decode",
                    "snapshot export",
                    "snapshot inspect",
                    "snapshot restore",
                    "snapshot save",
                    "validate" -> names.files(prefix);
            default -> List.of();
        };
    }

    private List<String> services(int position, int count) {
        return position < count ? names.services() : List.of();
    }

    private List<String> nodes() {
        return names.field("/v1/catalog/nodes", "Node");
    }

    private List<String> dataFiles(String prefix) {
        return names.files(prefix.substring(1)).stream().map(file -> "@" + file).toList();
    }
}
