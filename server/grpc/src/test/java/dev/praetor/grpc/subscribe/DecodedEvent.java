package dev.praetor.grpc.subscribe;

import dev.praetor.base.protobuf.MessageReader;
import java.util.ArrayList;
import java.util.List;

/**
 * A decoded event.
 *
 * @param descriptions {@code end of snapshot}, {@code new snapshot}, or the changes: {@code +n1/web:80} for a
 *     registration and {@code -n1/web} for a deregistration
 */
record DecodedEvent(long index, List<String> descriptions) {

    static DecodedEvent read(byte[] message) {
        return read(MessageReader.unmetered(message));
    }

    private static DecodedEvent read(MessageReader event) {
        long index = 0;
        List<String> descriptions = new ArrayList<>();
        for (int field = event.next(); field != 0; field = event.next()) {
            switch (field) {
                case 1 -> index = event.number();
                case 2 -> descriptions.add("end of snapshot");
                case 3 -> descriptions.add("new snapshot");
                case 4 -> {
                    MessageReader batch = event.message();
                    while (batch.next() != 0) {
                        descriptions.addAll(read(batch.message()).descriptions());
                    }
                }
                case 10 -> descriptions.add(change(event.message()));
                default -> throw new AssertionError("field " + field);
            }
        }
        return new DecodedEvent(index, descriptions);
    }

    private static String change(MessageReader health) {
        boolean removed = false;
        String instance = "";
        for (int field = health.next(); field != 0; field = health.next()) {
            if (field == 1) {
                removed = health.bool();
            } else {
                instance = instance(health.message(), removed);
            }
        }
        return (removed ? "-" : "+") + instance;
    }

    private static String instance(MessageReader instance, boolean removed) {
        String node = "";
        String id = "";
        long port = 0;
        for (int part = instance.next(); part != 0; part = instance.next()) {
            if (part == 3) {
                continue;
            }
            MessageReader nested = instance.message();
            for (int field = nested.next(); field != 0; field = nested.next()) {
                if (field == 2 && part == 1) {
                    node = nested.string();
                } else if (field == 2) {
                    id = nested.string();
                } else if (field == 7 && part == 2) {
                    port = nested.number();
                }
            }
        }
        return node + "/" + id + (removed ? "" : ":" + port);
    }
}
