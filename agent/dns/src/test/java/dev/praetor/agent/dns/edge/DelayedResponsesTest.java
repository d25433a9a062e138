package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.DatagramSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A query ends at its deadline, and a silent destination does not hold up the others. */
final class DelayedResponsesTest {

    private static byte[] query(String name) throws Exception {
        return TestDns.query(name, Type.A).toWire();
    }

    private static TestDns start() throws Exception {
        TestDns dns = TestDns.with("{}");
        dns.catalog.add("web", dns.catalog.node("alpha", "10.1.0.1"), "", 80);
        dns.catalog.query("near", "web", "");
        return dns;
    }

    private static void advance(TestDns dns, int timers, Duration delay) {
        await().until(() -> dns.timers.waiting() == timers);
        dns.timers.advance(delay);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"web.service.silent.consul", "n.node.silent.consul", "silent.query.consul", "alias.node.consul"})
    void failsAndCancelsAQueryAtItsDeadline(String name) throws Exception {
        try (TestDns dns = start();
                DatagramSocket socket = dns.client().udpSocket()) {
            dns.catalog.node("alias", "n.node.silent.consul");
            RawDns.send(socket, query(name));
            advance(dns, 1, Resolver.DEADLINE);
            assertThat(new Message(RawDns.receive(socket)).getRcode()).isEqualTo(Rcode.SERVFAIL);
            assertThat(dns.catalog.unanswered).hasValue(0);
            assertThat(dns.metrics()).contains("consul.dns.dropped");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"web.service.silent.consul", "silent.query.consul"})
    @Tag("slow")
    void aSilentDestinationTakesHalfOfTheSlotsAndNotTheConnection(String name) throws Exception {
        int share = QuerySlots.MAX_READS / 2;
        try (TestDns dns = start();
                Socket socket = dns.client().connect()) {
            for (int i = 0; i <= share; i++) {
                RawDns.send(socket, query(name));
            }
            assertThat(new Message(RawDns.receive(socket)).getRcode()).isEqualTo(Rcode.SERVFAIL);
            assertThat(dns.catalog.unanswered).hasValue(share);
            for (String local : List.of("web.service.consul", "near.query.consul")) {
                RawDns.send(socket, query(local));
                assertThat(TestDns.answers(new Message(RawDns.receive(socket))))
                        .containsExactly(local + ". 0 A 10.1.0.1");
                assertThat(TestDns.answers(dns.queryUdp(local, Type.A))).hasSize(1);
            }

            advance(dns, share, Resolver.DEADLINE);
            for (int i = 0; i < share; i++) {
                assertThat(new Message(RawDns.receive(socket)).getRcode()).isEqualTo(Rcode.SERVFAIL);
            }
            RawDns.send(socket, query(name));
            await().until(() -> dns.catalog.unanswered.get() == 1);
        }
    }

    @Test
    void sendsSrvRecordsWithoutTheAddressesOfSilentTargets() throws Exception {
        try (TestDns dns = start();
                DatagramSocket socket = dns.client().udpSocket()) {
            dns.catalog.add("web", dns.catalog.node("b", "b.node.silent.consul"), "", 81);
            dns.catalog.add("web", dns.catalog.node("c", "c.node.silent.consul"), "", 82);
            RawDns.send(socket, TestDns.query("web.service.consul", Type.SRV).toWire());
            advance(dns, 3, Aliases.OPTIONAL_DEADLINE);
            assertThat(TestDns.answers(new Message(RawDns.receive(socket)))).hasSize(3);
            assertThat(dns.catalog.unanswered).hasValue(0);
        }
    }

    @Test
    void respondsBeforeTheDeadline() throws Exception {
        try (TestDns dns = start();
                DatagramSocket socket = dns.client().udpSocket()) {
            dns.catalog.hold();
            RawDns.send(socket, query("alpha.node.consul"));
            advance(dns, 1, Resolver.DEADLINE.minusNanos(1));
            assertThat(dns.catalog.heldReplies()).isOne();
            dns.catalog.release();
            assertThat(TestDns.answers(new Message(RawDns.receive(socket)))).hasSize(1);
            assertThat(dns.metrics()).doesNotContain("consul.dns.dropped");
            assertThat(dns.timers.waiting()).isZero();
        }
    }

    @Test
    void reportsCatalogReadFailures() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            dns.catalog.fail(true);
            Message answer = dns.queryUdp("alpha.node.consul", Type.A);
            assertThat(answer.getRcode()).isEqualTo(Rcode.SERVFAIL);
            assertThat(TestDns.records(answer, Section.AUTHORITY)).isEmpty();
        }
    }
}
