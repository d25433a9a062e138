package dev.praetor.state.schema;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A later feature with one table and one command. Its rows take over Consul's legacy intention records. */
final class Widgets {

    static final Feature FEATURE = new Feature("widgets");

    static final Table<Widget> TABLE = new Table<>(
            StateModules.SCHEMA.tables().size(),
            "widgets",
            ClusterVersion.NEWEST,
            RowCodec.of(Widgets::write, Widgets::read),
            widget -> key(widget.id()),
            widget -> 0);

    /** Toggles the widget that the request's key names. Rejects an empty key. */
    static final CommandType TOGGLE = CommandType.of(
                    "WIDGET", 100, ClusterVersion.NEWEST, KVSRequestCodec.INSTANCE, Widgets::toggle, "fsm.widget")
            .loading(FEATURE);

    static final Schema SCHEMA = StateModules.SCHEMA.with(new StateModule(
            List.of(TableDescriptor.exported(TABLE, RecordType.INTENTION)
                    .withIndexRow()
                    .loadedWith(FEATURE)),
            List.of(TOGGLE)));

    record Widget(String id) {}

    private Widgets() {}

    static Command toggle(String id) {
        return new Command(
                TOGGLE,
                new KVSRequest(
                        "dc1",
                        "set",
                        new DirEntry(0, Bytes.of(id), 0, null, "", new RaftIndex(0, 0)),
                        new WriteRequest("")));
    }

    private static Object toggle(KVSRequest request, Transaction transaction) {
        String id = new String(request.dirEnt().key().array(), StandardCharsets.UTF_8);
        if (id.isEmpty()) {
            throw new CommandRejectedException("missing ID");
        }
        transaction.protect();
        if (transaction.remove(TABLE, key(id)) == null) {
            transaction.put(TABLE, new Widget(id));
        }
        return true;
    }

    private static byte[] key(String id) {
        return new KeyBuilder().text(id).build();
    }

    private static void write(Widget widget, MsgpackWriter out) {
        out.mapHeader(1);
        out.key("ID");
        out.string(widget.id());
    }

    private static Widget read(MsgpackReader in) {
        in.beginStruct(new MsgpackFields(List.of("ID"), List.of(0)));
        String id = "";
        while (in.nextField() >= 0) {
            id = in.string();
        }
        return new Widget(id);
    }
}
