package dev.praetor.agent.http.events;

import dev.praetor.agent.http.JsonLists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Identifies, compares and encodes the rows of one kind of stream. Stateless. */
sealed interface RowType<R> {

    List<R> rows(FollowResponse response);

    /** Returns a value that is equal for all versions of a row. */
    Object identity(R row);

    /** Returns whether a row changed after an index, given its version in the past read at that index, if any. */
    boolean changedAfter(@Unsigned long index, @Nullable R past, R row);

    /** Writes the row as a plain read does. */
    void write(R row, JsonWriter out);

    /** Writes the fields that name a removed row. */
    void writeIdentity(R row, JsonWriter out);

    record Keys() implements RowType<DirEntry> {

        @Override
        public List<DirEntry> rows(FollowResponse response) {
            return Objects.requireNonNullElse(response.entries(), List.of());
        }

        @Override
        public Object identity(DirEntry row) {
            return row.key();
        }

        /** Ignores the past version, because a past read omits the keys that are excluded from history. */
        @Override
        public boolean changedAfter(@Unsigned long index, @Nullable DirEntry past, DirEntry row) {
            return row.raftIndex().modifyIndex() > index;
        }

        @Override
        public void write(DirEntry row, JsonWriter out) {
            out.value(row, DirEntryCodec.INSTANCE);
        }

        @Override
        public void writeIdentity(DirEntry row, JsonWriter out) {
            out.key("Key");
            out.rawString(row.key());
        }
    }

    record Instances() implements RowType<CheckServiceNode> {

        @Override
        public List<CheckServiceNode> rows(FollowResponse response) {
            return Objects.requireNonNullElse(response.nodes(), List.of());
        }

        @Override
        public Object identity(CheckServiceNode row) {
            return List.of(node(row), serviceId(row));
        }

        /** A check in a past read may already have a later output, so comparing the rows is not enough. */
        @Override
        public boolean changedAfter(@Unsigned long index, @Nullable CheckServiceNode past, CheckServiceNode row) {
            List<HealthCheck> checks = Objects.requireNonNullElse(row.checks(), List.of());
            return past == null
                    || checks.stream().anyMatch(check -> check.raftIndex().modifyIndex() > index)
                    || !row.equals(past);
        }

        @Override
        public void write(CheckServiceNode row, JsonWriter out) {
            out.value(JsonLists.withEmptyDefaults(row), CheckServiceNodeCodec.INSTANCE);
        }

        @Override
        public void writeIdentity(CheckServiceNode row, JsonWriter out) {
            out.key("Node");
            out.string(node(row));
            out.key("ServiceID");
            out.string(serviceId(row));
        }

        private static String node(CheckServiceNode row) {
            return Objects.requireNonNull(row.node()).node();
        }

        private static String serviceId(CheckServiceNode row) {
            return Objects.requireNonNull(row.service()).id();
        }
    }
}
