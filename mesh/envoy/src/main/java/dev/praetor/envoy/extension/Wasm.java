package dev.praetor.envoy.extension;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.type.Message;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code builtin/wasm}: runs a WebAssembly plugin. Traffic continues after its failure unless it is required. */
final class Wasm {
    private Wasm() {}

    static Extension parse(Arguments arguments, boolean required, Backends backends) {
        boolean http = arguments.choice("Protocol", "", "http", "tcp").equals("http");
        Arguments plugin = arguments.object("PluginConfig");
        Message config = Message.of("name", plugin.string("Name"))
                .with("root_id", plugin.string("RootID"))
                .with("fail_open", !required)
                .with("configuration", configuration(plugin))
                .with("vm_config", virtualMachine(plugin.object("VmConfig"), backends))
                .with("capability_restriction_config.allowed_capabilities", capabilities(plugin));
        String kind = http ? "http" : "network";
        Message filter = ListenerOptions.filter(
                "envoy.filters." + kind + ".wasm",
                Message.any("envoy.extensions.filters." + kind + ".wasm.v3.Wasm")
                        .with("config", config));
        return Extension.of(new FilterInsertion(
                Patch.Direction.read(arguments, "ListenerType", ""),
                http ? filter : null,
                http ? null : filter,
                FilterInsertion.Position.DEFAULT,
                false));
    }

    private static Message virtualMachine(Arguments vm, Backends backends) {
        Arguments variables = vm.object("EnvironmentVariables");
        Message environment = Message.of("host_env_keys", variables.strings("HostEnvKeys"))
                .with("key_values", variables.object("KeyValues").members());
        return Message.of("vm_id", vm.string("VmID"))
                .with("runtime", "envoy.wasm.runtime." + vm.choice("Runtime", "v8", "v8", "wamr", "wavm", "wasmtime"))
                .with("code", code(vm.object("Code"), backends))
                .with("configuration", configuration(vm))
                .withIf(vm.has("EnvironmentVariables"), "environment_variables", environment);
    }

    private static Message code(Arguments code, Backends backends) {
        if (code.either("Local", "Remote").equals("Local")) {
            return Message.of("local.filename", code.object("Local").required("Filename"));
        }
        Arguments remote = code.object("Remote");
        Arguments uri = remote.object("HttpURI");
        return Message.of("remote.http_uri.uri", uri.required("URI"))
                .with("remote.http_uri.cluster", backends.upstream(uri.object("Service")))
                .with(
                        "remote.http_uri.timeout",
                        Objects.requireNonNullElse(uri.duration("Timeout"), Backends.DEFAULT_TIMEOUT))
                .with("remote.sha256", remote.required("SHA256"))
                .with("remote.retry_policy", Backends.retryPolicy(remote.object("RetryPolicy")));
    }

    private static @Nullable Message configuration(Arguments parent) {
        String text = parent.string("Configuration");
        return text.isEmpty()
                ? null
                : Message.any("google.protobuf.StringValue").with("value", text);
    }

    private static @Nullable Map<String, Message> capabilities(Arguments plugin) {
        Set<String> names = plugin.object("CapabilityRestrictionConfiguration")
                .object("AllowedCapabilities")
                .members()
                .keySet();
        return names.isEmpty() ? null : names.stream().collect(Collectors.toMap(name -> name, _ -> Message.EMPTY));
    }
}
