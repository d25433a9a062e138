package dev.praetor.cli;

import dev.praetor.base.Build;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** The names and synopses of all commands, for lookup, completion and help texts. */
final class CommandNames {

    /** Names and synopses, sorted. */
    private static final String[][] NAMES = {
        {"acl", "Manages ACL tokens, policies and roles"},
        {"acl auth-method", "Manages auth methods"},
        {"acl auth-method create", "Creates an auth method"},
        {"acl auth-method delete", "Deletes an auth method"},
        {"acl auth-method list", "Lists auth methods"},
        {"acl auth-method read", "Shows an auth method"},
        {"acl auth-method update", "Updates an auth method"},
        {"acl binding-rule", "Manages binding rules"},
        {"acl binding-rule create", "Creates a binding rule"},
        {"acl binding-rule delete", "Deletes a binding rule"},
        {"acl binding-rule list", "Lists binding rules"},
        {"acl binding-rule read", "Shows a binding rule"},
        {"acl binding-rule update", "Updates a binding rule"},
        {"acl bootstrap", "Creates the initial management token"},
        {"acl policy", "Manages ACL policies"},
        {"acl policy create", "Creates a policy"},
        {"acl policy delete", "Deletes a policy"},
        {"acl policy list", "Lists policies"},
        {"acl policy read", "Shows a policy"},
        {"acl policy update", "Updates a policy"},
        {"acl role", "Manages ACL roles"},
        {"acl role create", "Creates a role"},
        {"acl role delete", "Deletes a role"},
        {"acl role list", "Lists roles"},
        {"acl role read", "Shows a role"},
        {"acl role update", "Updates a role"},
        {"acl set-agent-token", "Sets a token that the agent uses for its own requests"},
        {"acl templated-policy", "Shows templated policies"},
        {"acl templated-policy list", "Lists templated policies"},
        {"acl templated-policy preview", "Renders a templated policy with the given variables"},
        {"acl templated-policy read", "Shows a templated policy and its variables"},
        {"acl token", "Manages ACL tokens"},
        {"acl token clone", "Creates a token with the same permissions as another"},
        {"acl token create", "Creates a token"},
        {"acl token delete", "Deletes a token"},
        {"acl token list", "Lists tokens"},
        {"acl token read", "Shows a token"},
        {"acl token update", "Updates a token"},
        {"agent", "Runs a server or client agent"},
        {"catalog", "Queries the catalog of nodes and services"},
        {"catalog datacenters", "Lists known datacenters"},
        {"catalog instances", "Lists service instances with their health"},
        {"catalog nodes", "Lists the nodes in a datacenter"},
        {"catalog services", "Lists the services in a datacenter"},
        {"config", "Manages config entries"},
        {"config delete", "Deletes a config entry"},
        {"config list", "Lists the config entries of a kind"},
        {"config read", "Shows a config entry"},
        {"config write", "Creates or updates a config entry"},
        {"connect", "Manages the service mesh"},
        {"connect ca", "Manages the mesh's certificate authority"},
        {"connect ca get-config", "Shows the CA configuration"},
        {"connect ca set-config", "Replaces the CA configuration, which may rotate the root"},
        {"connect envoy", "Runs Envoy as a sidecar proxy, or prints its bootstrap"},
        {"connect expose", "Exposes a service through an ingress gateway"},
        {"connect envoy pipe-bootstrap", "Copies a bootstrap from standard input to a named pipe"},
        {"connect explain", "Finds out why a service cannot call another"},
        {"connect proxies", "Shows whether each Envoy proxy has its configuration"},
        {"connect proxy", "Runs the built-in TCP proxy"},
        {"connect redirect-traffic", "Installs the firewall rules of a transparent proxy"},
        {"debug", "Captures an agent's logs, metrics and profiles for debugging"},
        {"demo", "Runs a guided tour on a temporary local cluster"},
        {"doctor", "Checks the cluster for common problems"},
        {"event", "Fires a user event"},
        {"exec", "Runs a command on remote nodes"},
        {"force-leave", "Marks a failed member as left"},
        {"history", "Lists who changed what, and when"},
        {"history erase", "Erases past values from the history"},
        {"info", "Shows the agent's runtime statistics"},
        {"init", "Sets up the first server of a secure cluster"},
        {"intention", "Manages intentions, which authorize connections between services"},
        {"intention check", "Checks whether a service may connect to another"},
        {"intention create", "Allows or denies connections between two services"},
        {"intention delete", "Deletes an intention"},
        {"intention get", "Shows an intention"},
        {"intention list", "Lists intentions"},
        {"intention match", "Lists the intentions that apply to a service"},
        {"join", "Joins the agent to a cluster"},
        {"join-token", "Manages the tokens that let machines join a secure cluster"},
        {"join-token create", "Creates a join token"},
        {"join-token delete", "Deletes a join token"},
        {"join-token list", "Lists join tokens"},
        {"keygen", "Generates a gossip encryption key"},
        {"keyring", "Manages gossip encryption keys"},
        {"kv", "Reads and writes the key/value store"},
        {"kv delete", "Deletes a key or a prefix"},
        {"kv export", "Exports keys as JSON"},
        {"kv get", "Reads or lists keys"},
        {"kv import", "Imports keys from JSON"},
        {"kv mirror", "Keeps a prefix as files, and reloads a program"},
        {"kv put", "Writes a key"},
        {"kv status", "Shows which instances applied a prefix"},
        {"kv sync", "Makes a prefix match a directory, in one write"},
        {"leave", "Leaves the cluster gracefully and stops the agent"},
        {"lock", "Runs a command while holding a distributed lock"},
        {"login", "Logs in with an auth method to obtain an ACL token"},
        {"logout", "Deletes a token created by login"},
        {"maint", "Turns maintenance mode on or off for a node or service"},
        {"members", "Lists cluster members"},
        {"migrate", "Takes over a running Consul datacenter"},
        {"migrate back", "Hands the datacenter back to Consul"},
        {"migrate check", "Checks whether a Consul datacenter can be taken over"},
        {"migrate resolve", "Puts Consul or Praetor in charge in an emergency"},
        {"migrate run", "Moves the datacenter to the standby servers"},
        {"migrate status", "Shows the phase of the migration"},
        {"monitor", "Streams the agent's logs"},
        {"operator", "Manages Raft peers and autopilot, and reports usage"},
        {"operator autopilot", "Configures autopilot and shows server health"},
        {"operator autopilot get-config", "Shows the autopilot configuration"},
        {"operator autopilot set-config", "Updates the autopilot configuration"},
        {"operator autopilot state", "Shows server health and failure tolerance"},
        {"operator feature", "Shows the cluster version, and manages feature gates"},
        {"operator feature set", "Disables a feature gate"},
        {"operator feature used", "Lists the features that limit a downgrade"},
        {"operator finish-upgrade", "Raises the cluster version after an upgrade"},
        {"operator raft", "Manages the Raft peer set"},
        {"operator raft list-peers", "Lists the Raft peers"},
        {"operator raft recover", "Recovers from lost quorum"},
        {"operator raft remove-peer", "Removes a server from the Raft peer set"},
        {"operator raft repair", "Repairs the Raft data of a stopped server"},
        {"operator raft transfer-leader", "Transfers leadership to another server"},
        {"operator raft verify", "Compares the servers' states"},
        {"operator usage", "Reports catalog usage"},
        {"operator usage instances", "Counts services, instances and nodes"},
        {"peering", "Connects this cluster to other clusters"},
        {"peering delete", "Deletes a peering"},
        {"peering establish", "Establishes a peering with another cluster's token"},
        {"peering exported-services", "Lists the services exported to a peer"},
        {"peering generate-token", "Generates a token for another cluster"},
        {"peering list", "Lists peerings"},
        {"peering read", "Shows a peering"},
        {"reload", "Reloads the agent's configuration"},
        {"rollback", "Restores keys or a config entry to an earlier point"},
        {"rtt", "Estimates network latency between nodes"},
        {"services", "Registers and deregisters services"},
        {"services deregister", "Deregisters services from the agent"},
        {"services export", "Exports a service to peers"},
        {"services exported-services", "Lists exported services"},
        {"services register", "Registers services with the agent"},
        {"setup", "Enables DNS or gRPC in a secure cluster"},
        {"setup dns", "Enables DNS on all agents"},
        {"setup grpc", "Opens this machine's ports for sidecars and peers"},
        {"snapshot", "Saves, restores and inspects snapshots of the cluster state"},
        {"snapshot agent", "Saves snapshots on a schedule"},
        {"snapshot decode", "Prints a snapshot's records as JSON"},
        {"snapshot export", "Saves a snapshot from the files of a stopped server"},
        {"snapshot inspect", "Summarizes the contents of a snapshot"},
        {"snapshot restore", "Restores the cluster state from a snapshot"},
        {"snapshot save", "Saves a snapshot of the cluster state"},
        {"status", "Shows what is down, why, and what changed before"},
        {"tls", "Creates a CA and TLS certificates for agents"},
        {"tls ca", "Creates certificate authorities (CAs)"},
        {"tls ca create", "Creates a CA certificate and key"},
        {"tls ca export", "Prints the cluster CA certificate"},
        {"tls ca rotate", "Rotates the cluster CA"},
        {"tls cert", "Creates TLS certificates"},
        {"tls cert create", "Creates a certificate and key signed by a CA"},
        {"troubleshoot", "Diagnoses Envoy proxies and network ports"},
        {"troubleshoot ports", "Tests whether a host's TCP ports are open"},
        {"troubleshoot proxy", "Checks an Envoy proxy's configuration for an upstream"},
        {"troubleshoot upstreams", "Lists an Envoy proxy's upstreams"},
        {"validate", "Validates configuration files"},
        {"version", "Prints the version"},
        {"watch", "Watches for changes and runs a handler"},
    };

    /** The subcommands that Praetor adds to groups of Consul's free edition. */
    static final Set<String> EXTENSIONS = Set.of(
            "catalog instances",
            "connect explain",
            "connect proxies",
            "kv mirror",
            "kv status",
            "kv sync",
            "operator feature",
            "operator finish-upgrade",
            "operator raft recover",
            "operator raft repair",
            "operator raft verify",
            "snapshot agent",
            "snapshot export",
            "tls ca export",
            "tls ca rotate");

    /** The flags that are valid without a command. */
    static final List<String> GLOBAL_FLAGS =
            List.of("-autocomplete-install", "-autocomplete-uninstall", "-help", "-version");

    private static final String INTRODUCTION = """
        Praetor provides service discovery, configuration and a service mesh, and is
        compatible with Consul. Start here:
          $ praetor demo          Take a tour on a temporary local cluster
          $ praetor agent -dev    Run an agent for development, with the web UI
          $ praetor init          Set up the first server of a production cluster
          $ praetor status        See what is down, why, and what changed
          $ praetor COMMAND -h    Read a command's flags and examples

        """;

    private CommandNames() {}

    /** Returns the longest command name that is a prefix of {@code words}, or an empty string if there is none. */
    static String longestMatch(List<String> words) {
        String found = "";
        StringBuilder name = new StringBuilder();
        for (String word : words) {
            if (word.startsWith("-") || word.indexOf(' ') >= 0) {
                return found;
            }
            name.append(name.isEmpty() ? "" : " ").append(word);
            for (String[] command : NAMES) {
                if (command[0].contentEquals(name)) {
                    found = command[0];
                }
            }
        }
        return found;
    }

    /** Returns the top-level help text. */
    static String list() {
        return "Usage: praetor [--version] [--help] <command> [<args>]\n\n"
                + (Build.current().runsAsConsul() ? "" : INTRODUCTION) + "Available commands are:\n"
                + lines("", subcommands(""), "    ");
    }

    /** Returns the sorted subcommand names of {@code command}, or the top-level commands if it is empty. */
    static List<String> subcommands(String command) {
        String prefix = command.isEmpty() ? "" : command + " ";
        List<String> names = new ArrayList<>();
        for (String[] each : NAMES) {
            if (isDirectChild(each[0], prefix)) {
                names.add(each[0].substring(prefix.length()));
            }
        }
        return names;
    }

    /** Returns the full names of all commands below {@code command}, or of all commands if it is empty. */
    static List<String> descendants(String command) {
        return Arrays.stream(NAMES)
                .map(each -> each[0])
                .filter(name -> command.isEmpty() || name.startsWith(command + " "))
                .toList();
    }

    /** Returns the "Subcommands" section of a group's help text. */
    static String subcommandHelp(String group) {
        List<String> common = new ArrayList<>();
        List<String> added = new ArrayList<>();
        for (String name : subcommands(group)) {
            (EXTENSIONS.contains(group + " " + name) ? added : common).add(name);
        }
        String help = "Subcommands:\n" + lines(group + " ", common, "    ");
        if (!added.isEmpty()) {
            help += "\n    Only in Praetor:\n" + lines(group + " ", added, "      ");
        }
        return help.stripTrailing();
    }

    private static String lines(String prefix, List<String> names, String indent) {
        int width = 0;
        for (String name : names) {
            width = Math.max(width, name.length());
        }
        StringBuilder out = new StringBuilder();
        for (String[] command : NAMES) {
            String name = command[0].startsWith(prefix) ? command[0].substring(prefix.length()) : "";
            if (names.contains(name)) {
                out.append(indent)
                        .append(name)
                        .append(" ".repeat(width - name.length() + 4))
                        .append(command[1])
                        .append('\n');
            }
        }
        return out.toString();
    }

    private static boolean isDirectChild(String name, String prefix) {
        return name.startsWith(prefix) && name.indexOf(' ', prefix.length()) < 0;
    }
}
