package dev.praetor.agent.config.key;

import java.util.Map;

/** The identity, role and lifecycle of an agent. */
public final class NodeKeys {

    static final KeyGroup KEYS = new KeyGroup("Node", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<String> NODE_NAME =
            KEYS.text("node_name", "").doc("Name of the node, unique in its datacenter. Defaults to the host name.");
    public static final Key<String> NODE_ID =
            KEYS.text("node_id", "").doc("UUID of the node. By default, the agent generates one and saves it.");
    public static final Key<Boolean> DISABLE_HOST_NODE_ID = KEYS.flag("disable_host_node_id", true, "DisableHostNodeID")
            .doc("Generates a random node ID instead of deriving it from the host.");
    public static final Key<Map<String, String>> NODE_META =
            RELOADABLE.pairs("node_meta", "NodeMeta").doc("Metadata for the node's catalog entry.");
    public static final Key<String> DATACENTER =
            KEYS.text("datacenter", "dc1").scope(Scope.AGREE).doc("Name of the agent's datacenter.");
    public static final Key<String> PRIMARY_DATACENTER = KEYS.text("primary_datacenter", "")
            .scope(Scope.AGREE)
            .doc("Datacenter that owns ACLs and the mesh root CA. Defaults to `datacenter`.");
    public static final Key<String> LOCALITY_REGION =
            KEYS.text("locality.region", "").doc("Region in which the node runs.");
    public static final Key<String> LOCALITY_ZONE =
            KEYS.text("locality.zone", "").doc("Zone within `locality.region`.");
    public static final Key<String> DATA_DIR =
            KEYS.text("data_dir", "").doc("Directory for the agent's state. Required without `-dev`.");
    public static final Key<String> PID_FILE =
            KEYS.text("pid_file", "", "PidFile").doc("File to write the process ID to.");
    public static final Key<Boolean> SERVER =
            KEYS.flag("server", false).inDev(true).doc("Runs the agent as a server.");
    public static final Key<Integer> PROTOCOL =
            KEYS.integer("protocol", 2, "RPCProtocol").doc("Consul protocol version, checked at startup.");
    public static final Key<Boolean> LEAVE_ON_TERMINATE = KEYS.flag("leave_on_terminate", true, "LeaveOnTerm")
            .onServers(false)
            .doc("Leaves the cluster on SIGTERM.");
    public static final Key<Boolean> SKIP_LEAVE_ON_INTERRUPT = KEYS.flag(
                    "skip_leave_on_interrupt", false, "SkipLeaveOnInt")
            .onServers(true)
            .doc("Stops on SIGINT without leaving the cluster.");
    public static final Key<Boolean> AUTO_RELOAD_CONFIG = RELOADABLE
            .flag("auto_reload_config", false, "AutoReloadConfig")
            .doc("Reloads when a configuration or TLS file changes.");
    public static final Key<Boolean> DISABLE_REMOTE_EXEC = KEYS.flag("disable_remote_exec", true, "DisableRemoteExec")
            .doc("Ignores [remote execution](../develop/user-events.md#remote-execution) requests.");

    private NodeKeys() {}
}
