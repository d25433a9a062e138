package dev.praetor.cli.command.connect.envoy;

import dev.praetor.base.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The NAT rules that send a network namespace's TCP traffic through a transparent proxy.
 *
 * @param dnsIp where to send DNS queries, or empty
 * @param dnsPort the port to send DNS queries to, or 0. If it is set, only queries to {@code dnsIp} are redirected
 */
record Redirection(
        String proxyUid, int inboundPort, int outboundPort, String dnsIp, int dnsPort, Exclusions exclusions) {
    static final int DEFAULT_OUTBOUND_PORT = 15001;

    private static final String INBOUND = "CONSUL_PROXY_INBOUND";
    private static final String INBOUND_REDIRECT = "CONSUL_PROXY_IN_REDIRECT";
    private static final String OUTBOUND = "CONSUL_PROXY_OUTPUT";
    private static final String OUTBOUND_REDIRECT = "CONSUL_PROXY_REDIRECT";
    private static final String DNS = "CONSUL_DNS_REDIRECT";

    /** The traffic that bypasses the proxy. Ports can be ranges such as {@code 8000:8100}. */
    record Exclusions(
            List<String> inboundPorts, List<String> outboundPorts, List<String> outboundCidrs, List<String> uids) {}

    /** Returns the arguments of each {@code iptables -t nat} call, in order. */
    List<List<String>> rules() {
        List<List<String>> rules = new ArrayList<>();
        Stream.of(INBOUND, INBOUND_REDIRECT, OUTBOUND, OUTBOUND_REDIRECT, DNS)
                .forEach(chain -> rules.add(List.of("-N", chain)));
        rules.add(redirect(OUTBOUND_REDIRECT, outboundPort));
        rules.addAll(dnsRules());
        rules.add(List.of("-A", "OUTPUT", "-p", "tcp", "-j", OUTBOUND));
        rules.add(skipUser("-A", proxyUid));
        rules.add(List.of("-A", OUTBOUND, "-d", "127.0.0.1/32", "-j", "RETURN"));
        rules.add(List.of("-A", OUTBOUND, "-j", OUTBOUND_REDIRECT));
        exclusions.outboundPorts().forEach(port -> rules.add(skipPort(OUTBOUND, port)));
        exclusions.outboundCidrs().forEach(cidr -> rules.add(List.of("-I", OUTBOUND, "-d", cidr, "-j", "RETURN")));
        exclusions.uids().forEach(uid -> rules.add(skipUser("-I", uid)));
        rules.add(redirect(INBOUND_REDIRECT, inboundPort));
        rules.add(List.of("-A", "PREROUTING", "-p", "tcp", "-j", INBOUND));
        rules.add(List.of("-A", INBOUND, "-p", "tcp", "-j", INBOUND_REDIRECT));
        exclusions.inboundPorts().forEach(port -> rules.add(skipPort(INBOUND, port)));
        return rules;
    }

    private List<List<String>> dnsRules() {
        if (dnsIp.isEmpty() && dnsPort == 0) {
            return List.of();
        }
        String ip = dnsIp.isEmpty() ? "127.0.0.1" : dnsIp;
        List<String> match = dnsPort == 0 ? List.of("--dport", "53") : List.of("-d", ip, "--dport", "53");
        List<String> translate = List.of("-j", "DNAT", "--to-destination", dnsPort == 0 ? ip : ip + ":" + dnsPort);
        List<List<String>> rules = new ArrayList<>();
        for (String chain : List.of(DNS, "OUTPUT")) {
            List<String> rule = Lists.concat(match, chain.equals(DNS) ? translate : List.of("-j", DNS));
            rules.add(Lists.concat(List.of("-A", chain, "-p", "udp"), rule));
            rules.add(Lists.concat(List.of("-A", chain, "-p", "tcp"), rule));
        }
        return rules;
    }

    private static List<String> redirect(String chain, int port) {
        return List.of("-A", chain, "-p", "tcp", "-j", "REDIRECT", "--to-port", Integer.toString(port));
    }

    private static List<String> skipPort(String chain, String port) {
        return List.of("-I", chain, "-p", "tcp", "--dport", port, "-j", "RETURN");
    }

    private static List<String> skipUser(String operation, String uid) {
        return List.of(operation, OUTBOUND, "-m", "owner", "--uid-owner", uid, "-j", "RETURN");
    }
}
