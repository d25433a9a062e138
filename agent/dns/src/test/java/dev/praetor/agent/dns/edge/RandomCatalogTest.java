package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Parses responses for random catalogs with an independent DNS library. They must match the catalog, except for
 * truncation.
 */
@Tag("slow")
final class RandomCatalogTest {

    private static final int SPARE_BYTES = 8;
    private static final int MAX_LENGTH = 65535;

    private final long seed = Seed.VALUE;
    private final SplittableRandom random = new SplittableRandom(seed);

    /** An instance as it appears in responses. */
    private record Instance(String node, String address, int port, String target) {}

    private final Map<String, List<Instance>> services = new TreeMap<>();
    private final Map<String, Map<String, String>> meta = new TreeMap<>();

    private boolean compress;
    private boolean enableTruncate;
    private boolean metaInAdditional;
    private int addressLimit;
    private int answerLimit;

    private String configuration() {
        compress = random.nextInt(4) != 0;
        enableTruncate = random.nextBoolean();
        metaInAdditional = random.nextBoolean();
        addressLimit = random.nextInt(3) == 0 ? random.nextInt(1, 6) : 0;
        answerLimit = random.nextInt(1, 12);
        return String.format(
                Locale.ROOT,
                "{\"dns_config\":{\"disable_compression\":%s,\"enable_truncate\":%s,\"a_record_limit\":%d,"
                        + "\"udp_answer_limit\":%d,\"enable_additional_node_meta_txt\":%s}}",
                !compress,
                enableTruncate,
                addressLimit,
                answerLimit,
                metaInAdditional);
    }

    private void fill(FixedCatalog catalog, int max) {
        for (int i = random.nextInt(2, 8); i > 0; i--) {
            String service = "s" + i + "x".repeat(random.nextInt(20));
            int count = random.nextInt(1, max);
            for (int n = 0; n < count; n++) {
                add(catalog, service, n);
            }
        }
    }

    private void add(FixedCatalog catalog, String service, int number) {
        String name = "n" + number + "y".repeat(random.nextInt(30)) + service;
        String address = "10." + random.nextInt(4) + "." + number / 256 + "." + number % 256;
        Map<String, String> pairs = new TreeMap<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            pairs.put("k" + i, "v".repeat(random.nextInt(100)));
        }
        Node node = new NodeBuilder()
                .node(name)
                .address(address)
                .datacenter("dc1")
                .meta(pairs)
                .build();
        boolean hasServiceAddress = random.nextInt(3) == 0;
        String serviceAddress = hasServiceAddress ? "10.9." + number / 256 + "." + number % 256 : "";
        catalog.add(service, node, serviceAddress, number + 1);
        String target = hasServiceAddress
                ? String.format(Locale.ROOT, "0a09%02x%02x.addr.dc1.consul.", number / 256, number % 256)
                : name + ".node.dc1.consul.";
        services.computeIfAbsent(service, unseen -> new ArrayList<>())
                .add(new Instance(name, hasServiceAddress ? serviceAddress : address, number + 1, target));
        meta.put(name, pairs);
    }

    @RepeatedTest(20)
    void responsesMatchTheCatalog() throws Exception {
        try (TestDns dns = TestDns.with(configuration())) {
            fill(dns.catalog, random.nextInt(8) == 0 ? 700 : 30);
            for (int i = 0; i < 150; i++) {
                checkRandomQuery(dns);
            }
        }
    }

    private void checkRandomQuery(TestDns dns) throws Exception {
        List<String> names = List.copyOf(services.keySet());
        String service = names.get(random.nextInt(names.size()));
        int type = List.of(Type.A, Type.SRV, Type.ANY, Type.TXT).get(random.nextInt(4));
        boolean tcp = random.nextInt(3) == 0;
        int size = random.nextBoolean() ? random.nextInt(512, 9000) : 0;
        Message query = TestDns.query(service + ".service.consul", type);
        if (size > 0) {
            query.addRecord(new OPTRecord(size, 0, 0), Section.ADDITIONAL);
        }
        byte[] bytes = tcp ? dns.client().overTcp(query.toWire()) : dns.client().overUdp(query.toWire());
        Message answer = new Message(bytes);
        String description =
                "seed " + seed + ", " + service + " " + Type.string(type) + (tcp ? " tcp " : " udp ") + size;
        assertThat(answer.numBytes()).as(description).isEqualTo(bytes.length);
        assertThat(answer.getHeader().getID()).isEqualTo(query.getHeader().getID());
        assertThat(answer.getQuestion()).as(description).isEqualTo(query.getQuestion());
        check(description, answer, type, tcp, bytes.length, Math.max(512, size));
    }

    private void check(String description, Message answer, int type, boolean tcp, int length, int limit) {
        List<Record> answers = answer.getSection(Section.ANSWER);
        String service = answer.getQuestion().getName().getLabelString(0);
        List<Instance> instances = services.getOrDefault(service, List.of());
        Set<String> expected = new HashSet<>();
        for (Instance each : instances) {
            expected.add(type == Type.SRV ? "1 1 " + each.port() + " " + each.target() : each.address());
        }
        Set<String> actual = new HashSet<>();
        answers.forEach(record -> actual.add(record.rdataToString()));
        assertThat(expected).as(description).containsAll(actual);
        assertThat(actual).as(description).hasSameSizeAs(answers);
        assertThat(answers)
                .allSatisfy(record -> assertThat(record.getName())
                        .isEqualTo(answer.getQuestion().getName()));
        checkSizes(description, answer, type, tcp, length, limit, expected.size());
        if (type == Type.SRV) {
            checkAddresses(description, answer, instances, tcp);
        }
    }

    private void checkSizes(
            String description, Message answer, int type, boolean tcp, int length, int limit, int expected) {
        int count = answer.getSection(Section.ANSWER).size();
        int selected = type == Type.SRV || addressLimit == 0 ? expected : Math.min(expected, addressLimit);
        assertThat(count).as(description).isBetween(1, selected);
        boolean truncated = count < selected;
        assertThat(answer.getHeader().getFlag(Flags.TC)).as(description).isEqualTo(truncated && enableTruncate);
        if (tcp) {
            // Truncated where the next record would not fit.
            assertThat(count == selected || length > MAX_LENGTH - 300)
                    .as(description)
                    .isTrue();
            return;
        }
        if (limit == 512) {
            assertThat(count).as(description).isLessThanOrEqualTo(Math.min(8, answerLimit));
        }
        if (count > 1) {
            assertThat(length).as(description).isLessThanOrEqualTo(limit - SPARE_BYTES);
        }
    }

    /** Each target's address is included. Node metadata is included for all nodes, or for none if it does not fit. */
    private void checkAddresses(String description, Message answer, List<Instance> instances, boolean tcp) {
        Set<String> additional = new HashSet<>(TestDns.records(answer, Section.ADDITIONAL));
        Set<String> addresses = new HashSet<>();
        Set<String> strings = new HashSet<>();
        List<Record> answers = answer.getSection(Section.ANSWER);
        for (Record record : answers) {
            int port = ((SRVRecord) record).getPort();
            Instance instance = instances.stream()
                    .filter(each -> each.port() == port)
                    .findFirst()
                    .orElseThrow();
            addresses.add(instance.target() + " 0 A " + instance.address());
            meta.getOrDefault(instance.node(), Map.of())
                    .forEach((key, value) ->
                            strings.add(instance.node() + ".node.dc1.consul. 0 TXT " + key + "=" + value));
        }
        Set<String> all = new HashSet<>(addresses);
        all.addAll(strings);
        boolean includesMeta = metaInAdditional
                && answers.size() == instances.size()
                && (tcp && instances.size() < 100 || additional.size() > addresses.size());
        assertThat(additional).as(description).isEqualTo(includesMeta ? all : addresses);
    }

    /** semantics.md 10.8: TCP responses are limited to 1024 SRV records and 64 KiB. */
    @Test
    void tcpResponsesAreLargeButBounded() throws Exception {
        try (TestDns dns = TestDns.with("{\"dns_config\":{\"enable_truncate\":true}}")) {
            for (int i = 0; i < 1100; i++) {
                dns.catalog.add("srv", dns.catalog.node("n" + i, "10.1." + i / 256 + "." + i % 256), "", 1);
            }
            Node node = dns.catalog.node("n", "10.1.9.9");
            for (int i = 0; i < 4200; i++) {
                dns.catalog.add("a", node, "10.7." + i / 256 + "." + i % 256, 1);
            }
            Message targets = dns.queryTcp("srv.service.consul", Type.SRV);
            assertThat(targets.getSection(Section.ANSWER)).hasSize(1024);
            assertThat(targets.getSection(Section.ADDITIONAL)).hasSize(1024);
            assertThat(targets.getHeader().getFlag(Flags.TC)).isTrue();
            Message addresses = dns.queryTcp("a.service.consul", Type.A);
            assertThat(addresses.getSection(Section.ANSWER)).hasSize(4093);
        }
    }

    /** Every instance is equally likely to come first. */
    @Test
    void everyInstanceComesFirstSometimes() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            for (int i = 0; i < 5; i++) {
                dns.catalog.add("web", dns.catalog.node("n" + i, "10.1.0." + i), "", 80);
            }
            Map<String, Integer> firsts = new TreeMap<>();
            for (int i = 0; i < 1000; i++) {
                firsts.merge(
                        TestDns.answers(dns.queryTcp("web.service.consul", Type.A))
                                .getFirst(),
                        1,
                        Integer::sum);
            }
            assertThat(firsts).hasSize(5);
            // The expected count is 200, with a standard deviation of 13.
            assertThat(firsts.values()).allSatisfy(count -> assertThat(count).isBetween(100, 300));
        }
    }
}
