package dev.praetor.agent.config.template;

import java.util.Set;
import java.util.stream.Collectors;

/** One address of an interface. Immutable. */
public record InterfaceAddress(String interfaceName, Set<InterfaceFlag> flags, IpPrefix subnet) {

    /** The flags as Go writes them: {@code up|broadcast|multicast}. */
    String flagsText() {
        return flags.isEmpty()
                ? "0"
                : flags.stream().sorted().map(InterfaceFlag::goName).collect(Collectors.joining("|"));
    }

    @Override
    public String toString() {
        return subnet + " {" + interfaceName + " " + flagsText() + "}";
    }
}
