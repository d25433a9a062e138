package dev.praetor.server.route;

import dev.praetor.model.config.ConfigEntryDeleteResponse;
import dev.praetor.model.config.ConfigEntryDeleteResponseCodec;
import dev.praetor.model.config.ConfigEntryListAllRequest;
import dev.praetor.model.config.ConfigEntryListAllRequestCodec;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryQueryCodec;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.ConfigEntryRequestCodec;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.EntryAnswers;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.IndexedConfigEntries;
import dev.praetor.model.config.IndexedConfigEntriesCodec;
import dev.praetor.model.config.IndexedGenericConfigEntries;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The methods about configuration entries, one constant each (wire-rpc.md section 5). */
public final class ConfigMethods {

    /** Writes an entry; answers whether it did. */
    public static final Method<ConfigEntryRequest, Boolean> APPLY = new Method<>(
            "ConfigEntry.Apply",
            RateClass.WRITE,
            Routing.<ConfigEntryRequest>write().onlyInPrimary(ConfigMethods::isCopied, ConfigMethods::moved),
            ConfigEntryRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Deletes an entry. */
    public static final Method<ConfigEntryRequest, ConfigEntryDeleteResponse> DELETE = new Method<>(
            "ConfigEntry.Delete",
            RateClass.WRITE,
            Routing.<ConfigEntryRequest>write().onlyInPrimary(ConfigMethods::isCopied, ConfigMethods::moved),
            ConfigEntryRequestCodec.INSTANCE,
            ConfigEntryDeleteResponseCodec.INSTANCE);

    /** One entry. */
    public static final Method<ConfigEntryQuery, ConfigEntryResponse> GET = new Method<>(
            "ConfigEntry.Get", RateClass.READ, Routing.read(), ConfigEntryQueryCodec.INSTANCE, EntryAnswers.ONE);

    /** The entries of one kind, or of all. */
    public static final Method<ConfigEntryQuery, IndexedConfigEntries> LIST = new Method<>(
            "ConfigEntry.List",
            RateClass.READ,
            Routing.read(),
            ConfigEntryQueryCodec.INSTANCE,
            IndexedConfigEntriesCodec.INSTANCE);

    /** The entries of several kinds. */
    public static final Method<ConfigEntryListAllRequest, IndexedGenericConfigEntries> LIST_ALL = new Method<>(
            "ConfigEntry.ListAll",
            RateClass.READ,
            Routing.read(),
            ConfigEntryListAllRequestCodec.INSTANCE,
            EntryAnswers.SEVERAL_KINDS);

    static final List<Method<?, ?>> ALL = List.of(APPLY, DELETE, GET, LIST, LIST_ALL);

    private ConfigMethods() {}

    /** Entries are written in the primary datacenter, but for the services that a datacenter exports: those are nobody else's. */
    private static boolean isCopied(ConfigEntryRequest request, boolean accessControl, boolean tokens) {
        return request.entry() == null || !request.entry().kind().equals(EntryKind.EXPORTED_SERVICES.text());
    }

    private static ConfigEntryRequest moved(ConfigEntryRequest request, String datacenter) {
        return new ConfigEntryRequest(datacenter, request.op(), request.entry(), request.writeRequest());
    }
}
