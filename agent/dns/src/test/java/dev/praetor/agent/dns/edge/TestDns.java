package dev.praetor.agent.dns.edge;

import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A DNS server on a free loopback port, backed by a catalog that the test fills. */
final class TestDns implements AutoCloseable {

    final FixedCatalog catalog = new FixedCatalog();
    final ManualTimers timers = new ManualTimers(new ManualClock());

    private final Metrics metrics;
    private final DnsServer server;
    private final RawDns client;

    private TestDns(String fragment) throws IOException, ConfigException {
        metrics = ManualMetrics.create();
        AgentCache cache = new AgentCache(catalog, Clock.SYSTEM, timers, new Random(1), 10);
        server = new DnsServer(settings(fragment), catalog, () -> "", cache, metrics, "n1", Clock.SYSTEM, timers);
        InetSocketAddress udp = server.bindUdp(new InetSocketAddress("127.0.0.1", 0));
        InetSocketAddress tcp = server.bindTcp(new InetSocketAddress("127.0.0.1", 0));
        client = new RawDns(udp, tcp);
    }

    /** Starts a server with a JSON configuration fragment, such as {@code dns_config} or {@code recursors}. */
    static TestDns with(String fragment) throws IOException, ConfigException {
        return new TestDns(fragment);
    }

    static DnsSettings settings(String fragment) throws ConfigException {
        ConfigSources sources =
                new ConfigSources(true, Map.of(), Map.of(), List.of(), "", List.of(fragment), List.of(), "host");
        RuntimeConfig config = ConfigLoader.load(sources, HostAddresses.ofThisMachine());
        return DnsSettings.of(config, config);
    }

    /** Applies new settings. */
    void configure(String fragment) throws ConfigException {
        server.configure(settings(fragment));
    }

    /** Listens on one more address. */
    InetSocketAddress bindUdp(InetSocketAddress address) throws IOException {
        return server.bindUdp(address);
    }

    RawDns client() {
        return client;
    }

    static Message query(String name, int type) throws IOException {
        return Message.newQuery(Record.newRecord(Name.fromString(name, Name.root), type, DClass.IN));
    }

    Message queryTcp(String name, int type) throws IOException {
        return new Message(client.overTcp(query(name, type).toWire()));
    }

    Message queryUdp(String name, int type) throws IOException {
        return new Message(client.overUdp(query(name, type).toWire()));
    }

    /** The records of an answer's section as text, without the EDNS record. */
    static List<String> records(Message message, int section) {
        return message.getSection(section).stream()
                .filter(record -> record.getType() != Type.OPT)
                .map(record -> record.getName() + " " + record.getTTL() + " " + Type.string(record.getType()) + " "
                        + record.rdataToString())
                .toList();
    }

    static List<String> answers(Message message) {
        return records(message, Section.ANSWER);
    }

    /** The metrics as JSON. */
    String metrics() {
        return new String(metrics.json(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.close();
        metrics.close();
    }
}
