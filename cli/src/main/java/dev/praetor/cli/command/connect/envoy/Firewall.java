package dev.praetor.cli.command.connect.envoy;

import dev.praetor.base.Lists;
import dev.praetor.base.process.Programs;
import dev.praetor.cli.command.connect.envoy.Redirection.Family;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Installs a redirection in a network namespace, in place of any earlier one. Old iptables rules are removed only after
 * the nftables rules apply, so that no connection bypasses the proxy in between.
 *
 * @param namespace the path of the namespace, or empty for this process's
 */
record Firewall(String namespace) {
    private static final String LOOPBACK = "0".repeat(31) + "1";

    boolean hasIpv6() {
        String addresses = tryRun("cat", "/proc/net/if_inet6");
        return addresses != null && hasIpv6(addresses, this::canRedirectIpv6);
    }

    /**
     * Any address counts, because neighbors can reach a link-local one, and a global one can appear later. Nothing can
     * bypass the proxy through {@code ::1}, so that address alone is no reason to fail without ip6tables.
     *
     * @param addresses the content of {@code /proc/net/if_inet6}
     */
    static boolean hasIpv6(String addresses, BooleanSupplier canRedirect) {
        return addresses.lines().anyMatch(line -> !line.startsWith(LOOPBACK))
                || (!addresses.isEmpty() && canRedirect.getAsBoolean());
    }

    private boolean canRedirectIpv6() {
        try {
            probeNftables();
            return true;
        } catch (IOException unusable) {
            return tryRun(Family.IPV6.program, "-t", "nat", "-S") != null;
        }
    }

    private void probeNftables() throws IOException {
        run(NftablesRules.PROBE, "nft", "-c", "-f", "-");
    }

    void install(Redirection redirection) throws IOException {
        try {
            probeNftables();
        } catch (IOException nftablesFailure) {
            try {
                installWithIptables(redirection);
            } catch (IOException e) {
                String advice =
                        redirection.ipv6() ? ". Without ip6tables, pass -ipv6=false to let IPv6 bypass the proxy" : "";
                throw new IOException(
                        e.getMessage() + "; nftables is not usable: " + nftablesFailure.getMessage() + advice, e);
            }
            return;
        }
        run(NftablesRules.script(redirection), "nft", "-f", "-");
        for (Family family : Family.values()) {
            if (!removeIptablesRules(family)) {
                emptyIptablesChains(family);
            }
        }
    }

    private void installWithIptables(Redirection redirection) throws IOException {
        for (Family family : Family.values()) {
            if (redirection.families().contains(family)) {
                String current = run("", family.program, "-t", "nat", "-S");
                restore(family, IptablesRules.replacement(current, redirection, family));
            } else {
                removeIptablesRules(family);
            }
        }
    }

    /** Returns whether iptables found rules to remove. */
    private boolean removeIptablesRules(Family family) throws IOException {
        String current = tryRun(family.program, "-t", "nat", "-S");
        if (current == null || !IptablesRules.hasRedirection(current)) {
            return false;
        }
        restore(family, IptablesRules.removal(current));
        return true;
    }

    /** Most iptables installations keep their rules in nftables, where they remain after iptables is uninstalled. */
    private void emptyIptablesChains(Family family) throws IOException {
        String chains = run("", "nft", "list", "chains", family.keyword);
        for (String chain : IptablesRules.CHAINS) {
            if (chains.contains("chain " + chain + " {")) {
                run("", "nft", "flush", "chain", family.keyword, "nat", chain);
            }
        }
    }

    private void restore(Family family, String script) throws IOException {
        run(script, family.program + "-restore", "--noflush");
    }

    /** Returns null if the program is missing or fails. */
    private @Nullable String tryRun(String... command) {
        try {
            return run("", command);
        } catch (IOException unavailable) {
            return null;
        }
    }

    private String run(String input, String... command) throws IOException {
        List<String> enter = namespace.isEmpty() ? List.of() : List.of("nsenter", "--net=" + namespace, "--");
        return Programs.output(Lists.concat(enter, List.of(command)), input);
    }
}
