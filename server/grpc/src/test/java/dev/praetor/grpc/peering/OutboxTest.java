package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.time.ManualClock;
import dev.praetor.server.failing.FailingEntries;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OutboxTest {

    private final ManualClock clock = new ManualClock();
    private final FailingEntries failing = new FailingEntries(clock, () -> true);
    private final Outbox outbox = new Outbox("east", failing.of("export"));

    private static ExportCatalog.Offer offer(String... names) {
        Map<String, byte[]> services = new TreeMap<>();
        List.of(names).forEach(name -> services.put(name, new byte[] {1}));
        return new ExportCatalog.Offer(List.of(names), services);
    }

    private List<StreamProto.Update> sent() {
        List<StreamProto.Update> updates = new ArrayList<>();
        ByteBuffer frames = ByteBuffer.wrap(outbox.next());
        while (frames.hasRemaining()) {
            frames.get();
            byte[] message = new byte[frames.getInt()];
            frames.get(message);
            updates.add(
                    Objects.requireNonNull(StreamProto.ENVELOPE.decode(message).response()));
        }
        return updates;
    }

    @Test
    void anOversizedServiceIsNamedAndHoldsUpNoOther() {
        outbox.subscribe(StreamProto.SERVICE_URL);
        outbox.offer(offer("api", "web"));
        byte[] failed = {1, 2, 3};
        outbox.update(
                "api",
                new MessageWriter()
                        .bytes(1, new byte[Outbox.MAX_RESOURCE_BYTES])
                        .bytes(1, failed)
                        .toByteArray());

        List<StreamProto.Update> sent = sent();
        assertThat(sent).extracting(StreamProto.Update::resourceId).containsExactlyInAnyOrder("api", "web");
        assertThat(sent)
                .filteredOn(update -> update.resourceId().equals("api"))
                .extracting(update -> update.resource().value())
                .containsExactly(new MessageWriter().bytes(1, failed).toByteArray());
        assertThat(outbox.hasNext()).isFalse();
        clock.advance(Duration.ofSeconds(5));
        assertThat(failing.lasting())
                .extracting(failure -> failure.subject().description())
                .containsExactly("service \"api\" of the peering \"east\"");

        outbox.update("api", new byte[] {2});
        assertThat(sent()).extracting(StreamProto.Update::resourceId).containsExactly("api");
        assertThat(failing.lasting()).isEmpty();
    }

    @Test
    void sendsTheListFirstAndOnlyAfterASubscription() {
        outbox.offer(offer("web"));
        assertThat(sent()).isEmpty();

        outbox.subscribe(StreamProto.SERVICE_URL);
        outbox.subscribe(StreamProto.LIST_URL);

        assertThat(sent()).extracting(StreamProto.Update::resourceId).containsExactly("exported-service-list", "web");
    }

    @Test
    void sendsAcknowledgmentsWithTheNextMessageOrWhenManyAreWaiting() {
        StreamProto.Envelope ack = StreamProto.Envelope.of(new StreamProto.Ack("", "1", StreamProto.SERVICE_URL, null));
        outbox.defer(ack);
        assertThat(outbox.next()).isEmpty();

        outbox.add(StreamProto.Envelope.HEARTBEAT);
        assertThat(outbox.next())
                .isEqualTo(StreamProto.ENVELOPE.frameAll(List.of(ack, StreamProto.Envelope.HEARTBEAT)));

        Collections.nCopies(1000, ack).forEach(outbox::defer);
        assertThat(outbox.next()).isEqualTo(StreamProto.ENVELOPE.frameAll(Collections.nCopies(1000, ack)));
    }

    @Test
    void sendsOnlyTheLatestVersionOfOfferedServices() {
        outbox.subscribe(StreamProto.SERVICE_URL);
        outbox.offer(offer("Web", "withdrawn"));
        outbox.offer(offer("Web"));
        outbox.update("web", new byte[] {2});
        outbox.update("web", new byte[] {3});
        outbox.update("withdrawn", new byte[] {3});
        outbox.update("private", new byte[] {3});

        assertThat(sent())
                .singleElement()
                .satisfies(update -> assertThat(update.resource().value()).containsExactly(3));
        outbox.update("web", new byte[] {3});
        assertThat(sent()).isEmpty();
    }
}
