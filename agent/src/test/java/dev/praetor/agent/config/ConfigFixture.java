package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.template.InterfaceAddress;
import dev.praetor.agent.config.template.InterfaceFlag;
import dev.praetor.agent.config.template.LocalHost;
import dev.praetor.agent.config.template.Subnet;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Configurations for tests, loaded on a machine with one private address. */
public final class ConfigFixture {

    static final HostAddresses HOST = host("lo 127.0.0.1", "eth0 10.1.2.3");

    private ConfigFixture() {}

    /** Builds a host from "interface address" entries. The first non-loopback interface has the default route. */
    static HostAddresses host(String... entries) {
        List<InterfaceAddress> all = new ArrayList<>();
        String first = "";
        for (String entry : entries) {
            int space = entry.indexOf(' ');
            String name = entry.substring(0, space);
            boolean loopback = name.equals("lo");
            first = first.isEmpty() && !loopback ? name : first;
            all.add(new InterfaceAddress(
                    name,
                    loopback ? Set.of(InterfaceFlag.UP, InterfaceFlag.LOOPBACK) : Set.of(InterfaceFlag.UP),
                    Subnet.of(InetAddress.ofLiteral(entry.substring(space + 1)), 24)));
        }
        return new HostAddresses(new LocalHost(all, first));
    }

    static ConfigSources sources(boolean dev, List<String> paths, String... fragments) {
        return new ConfigSources(dev, Map.of(), Map.of(), paths, "", List.of(fragments), List.of(), "this-host");
    }

    /** Loads a dev agent's configuration from fragments. */
    public static RuntimeConfig dev(String... fragments) throws ConfigException {
        return ConfigLoader.load(sources(true, List.of(), fragments), HOST);
    }

    /** Asserts that a dev agent rejects this fragment with the given error. */
    static void assertRejected(String fragment, String message) {
        assertThatThrownBy(() -> dev(fragment))
                .as(fragment)
                .isInstanceOf(ConfigException.class)
                .hasMessage(message);
    }

    /** Like {@link #assertRejected}, for errors that are reported together. */
    static void assertCollected(String fragment, String... messages) {
        assertRejected(fragment, Errors.list(List.of(messages)));
    }
}
