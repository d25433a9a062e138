package dev.praetor.grpc.peering;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.peering.StreamProto.Envelope;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.failing.Subject;
import dev.praetor.state.table.Names;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a stream has yet to send. It keeps the latest version of each resource instead of a queue of versions, so a slow
 * peer costs no memory. Confined to the leader's executor.
 */
final class Outbox {

    /** The limit of both sides on the size of a message, less room for its envelope. */
    static final int MAX_RESOURCE_BYTES = (8 << 20) - 4096;

    private static final int BATCH_BYTES = 256 * 1024;
    private static final int MAX_DEFERRED_BYTES = 64 * 1024;
    private static final String LIST_ID = "exported-service-list";

    /** A peer must see a list before the services that it adds. */
    private static final List<String> ORDER =
            List.of(StreamProto.BUNDLE_URL, StreamProto.ADDRESSES_URL, StreamProto.LIST_URL, StreamProto.SERVICE_URL);

    /** The resources of one type. */
    private static final class Topic {
        final Map<String, byte[]> current = new HashMap<>();
        final Set<String> unsent = new LinkedHashSet<>();
        boolean subscribed;
    }

    private final Map<String, Topic> topics = new LinkedHashMap<>();
    private final Map<String, List<String>> spellings = new HashMap<>();
    private ByteArrayOutputStream control = new ByteArrayOutputStream();
    private boolean urgent;
    private int nonce;
    private final String peer;
    private final Failures oversized;

    Outbox(String peer, Failures oversized) {
        this.peer = peer;
        this.oversized = oversized;
        ORDER.forEach(url -> topics.put(url, new Topic()));
    }

    /** Starts sending a type of resource. Returns false if the type is unknown. */
    boolean subscribe(String url) {
        Topic topic = topics.get(url);
        if (topic != null) {
            topic.subscribed = true;
        }
        return topic != null;
    }

    /** Queues a message that is not a resource. */
    void add(Envelope message) {
        defer(message);
        urgent = true;
    }

    /** Queues a message that can wait for the next one, unless many are waiting. */
    void defer(Envelope message) {
        control.writeBytes(StreamProto.ENVELOPE.frame(message));
        urgent |= control.size() > MAX_DEFERRED_BYTES;
    }

    /** Returns the size of the queued messages that are not resources. */
    int controlBytes() {
        return control.size();
    }

    /** Sets the current version of a resource. An unchanged one is not sent again. */
    void offer(String url, String id, byte @Nullable [] resource) {
        Topic topic = topic(url);
        if (resource != null && !Arrays.equals(topic.current.put(id, resource), resource)) {
            topic.unsent.add(id);
        }
    }

    /** Replaces the exported services. Withdrawn ones are dropped even if they were waiting to be sent. */
    void offer(ExportCatalog.Offer offer) {
        offer(
                StreamProto.LIST_URL,
                LIST_ID,
                StreamProto.SERVICE_LIST.encode(new StreamProto.ServiceList(offer.names())));
        topic(StreamProto.SERVICE_URL)
                .current
                .keySet()
                .retainAll(offer.services().keySet());
        topic(StreamProto.SERVICE_URL).unsent.retainAll(offer.services().keySet());
        offer.services().forEach((id, resource) -> offer(StreamProto.SERVICE_URL, id, resource));
        oversized.retain(offer.services().keySet());
        spellings.clear();
        offer.names().stream()
                .filter(name -> !Names.lower(name).endsWith(ImportedService.PROXY_SUFFIX))
                .forEach(name -> spellings
                        .computeIfAbsent(Names.lower(name), _ -> new ArrayList<>(1))
                        .add(name));
    }

    /** Updates a service if it is exported to this peer. */
    void update(String lowercaseName, byte[] resource) {
        spellings.getOrDefault(lowercaseName, List.of()).forEach(id -> offer(StreamProto.SERVICE_URL, id, resource));
    }

    /** Returns the lowercase names of the exported services. */
    Set<String> exported() {
        return spellings.keySet();
    }

    /** Drops all resources, because the stream is ending. */
    void withdraw() {
        topics.values().forEach(topic -> topic.subscribed = false);
        oversized.clear();
    }

    /** Returns whether a batch is due. */
    boolean hasNext() {
        return urgent || hasUnsentResources();
    }

    /** Removes and returns the next batch of framed messages, which is empty if there is nothing to send. */
    byte[] next() {
        if (!hasNext()) {
            return new byte[0];
        }
        urgent = false;
        ByteArrayOutputStream batch = control;
        control = new ByteArrayOutputStream();
        topics.forEach((url, topic) -> {
            Iterator<String> ids = topic.unsent.iterator();
            while (topic.subscribed && ids.hasNext() && batch.size() < BATCH_BYTES) {
                String id = ids.next();
                ids.remove();
                write(url, id, Objects.requireNonNull(topic.current.get(id)), batch);
            }
        });
        return batch.toByteArray();
    }

    private boolean hasUnsentResources() {
        for (Topic topic : topics.values()) {
            if (topic.subscribed && !topic.unsent.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the instances of a service that fit into a message, so that the peer still learns of their failures. */
    private static byte[] fitting(byte[] service) {
        MessageWriter kept = new MessageWriter();
        MessageReader in = new MessageReader(service, _ -> {});
        while (in.next() != 0) {
            int before = kept.size();
            if (kept.bytes(1, in.bytes()).size() > MAX_RESOURCE_BYTES) {
                kept.truncate(before);
            }
        }
        return kept.toByteArray();
    }

    /** An oversized message would end the stream, and with it the updates of all other services. */
    private void write(String url, String id, byte[] whole, ByteArrayOutputStream batch) {
        byte[] resource = whole;
        if (whole.length <= MAX_RESOURCE_BYTES) {
            oversized.remove(id);
        } else {
            oversized.failed(
                    id,
                    Subject.peeredService(peer, id),
                    "its " + whole.length + " bytes exceed the message size limit of " + MAX_RESOURCE_BYTES);
            if (!url.equals(StreamProto.SERVICE_URL)) {
                return;
            }
            resource = fitting(whole);
        }
        nonce++;
        StreamProto.Update update = new StreamProto.Update(
                HexFormat.of().toHexDigits(nonce), url, id, new StreamProto.Any(url, resource), StreamProto.UPSERT);
        batch.writeBytes(StreamProto.ENVELOPE.frame(new Envelope(null, null, update, null, null)));
    }

    private Topic topic(String url) {
        return Objects.requireNonNull(topics.get(url));
    }
}
