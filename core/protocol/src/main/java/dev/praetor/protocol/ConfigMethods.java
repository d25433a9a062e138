package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.INTENTION;
import static dev.praetor.model.acl.rule.Resource.MESH;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.central.AnyServiceConfigRequestCodec;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.central.ServiceConfigResponse;
import dev.praetor.model.central.ServiceConfigResponseCodec;
import dev.praetor.model.config.ConfigEntryDeleteResponse;
import dev.praetor.model.config.ConfigEntryDeleteResponseCodec;
import dev.praetor.model.config.ConfigEntryListAllRequest;
import dev.praetor.model.config.ConfigEntryListAllRequestCodec;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryQueryCodec;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.ConfigEntryRequestCodec;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.EntryResponseCodecs;
import dev.praetor.model.config.IndexedConfigEntries;
import dev.praetor.model.config.IndexedConfigEntriesCodec;
import dev.praetor.model.config.IndexedGenericConfigEntries;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.batch.ConfigBatchRequestCodec;
import dev.praetor.model.config.batch.ConfigBatchResponse;
import dev.praetor.model.config.batch.ConfigBatchResponseCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.NestedCodec;

/** The config entry RPC methods (wire-rpc.md section 5). */
public final class ConfigMethods {

    /** Writes an entry and returns whether it was written. */
    public static final Method<ConfigEntryRequest, Boolean> APPLY = new Method<>(
            "ConfigEntry.Apply",
            PermissionRules.of(
                    check(SERVICE, READ), check(SERVICE, WRITE), check(INTENTION, WRITE), check(MESH, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("config_entry.apply"),
            Routing.<ConfigEntryRequest>write()
                    .onlyInPrimary(ConfigMethods::isReplicated, ConfigMethods::withDatacenter),
            ConfigEntryRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Writes several entries atomically, or reports what the write would do. */
    public static final Method<ConfigBatchRequest, ConfigBatchResponse> APPLY_BATCH = new Method<>(
            "ConfigEntry.ApplyBatch",
            PermissionRules.of(
                    check(SERVICE, READ), check(SERVICE, WRITE), check(INTENTION, WRITE), check(MESH, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("config_entry.apply_batch"),
            Routing.<ConfigBatchRequest>write()
                    .onlyInPrimary(
                            (batch, acls, storesTokens) -> batch.writesOrEmpty().stream()
                                    .allMatch(write -> isReplicated(write, acls, storesTokens)),
                            (batch, datacenter) -> new ConfigBatchRequest(
                                    datacenter, batch.writes(), batch.dryRun(), batch.writeRequest())),
            ConfigBatchRequestCodec.INSTANCE,
            ConfigBatchResponseCodec.INSTANCE);

    /** Deletes an entry. */
    public static final Method<ConfigEntryRequest, ConfigEntryDeleteResponse> DELETE = new Method<>(
            "ConfigEntry.Delete",
            PermissionRules.of(
                    check(SERVICE, READ), check(SERVICE, WRITE), check(INTENTION, WRITE), check(MESH, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("config_entry.delete"),
            Routing.<ConfigEntryRequest>write()
                    .onlyInPrimary(ConfigMethods::isReplicated, ConfigMethods::withDatacenter),
            ConfigEntryRequestCodec.INSTANCE,
            ConfigEntryDeleteResponseCodec.INSTANCE);

    /** Reads an entry. */
    public static final Method<ConfigEntryQuery, ConfigEntryResponse> GET = new Method<>(
            "ConfigEntry.Get",
            PermissionRules.of(check(SERVICE, READ), check(INTENTION, READ), check(MESH, READ)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("config_entry.get"),
            Routing.read(),
            ConfigEntryQueryCodec.INSTANCE,
            EntryResponseCodecs.ONE);

    /** Lists the entries of one kind, or of all kinds. */
    public static final Method<ConfigEntryQuery, IndexedConfigEntries> LIST = new Method<>(
            "ConfigEntry.List",
            PermissionRules.of(filter(SERVICE), filter(INTENTION), filter(MESH)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("config_entry.list"),
            Routing.read(),
            ConfigEntryQueryCodec.INSTANCE,
            IndexedConfigEntriesCodec.INSTANCE);

    /** Lists the entries of several kinds. */
    public static final Method<ConfigEntryListAllRequest, IndexedGenericConfigEntries> LIST_ALL = new Method<>(
            "ConfigEntry.ListAll",
            PermissionRules.of(filter(SERVICE), filter(INTENTION), filter(MESH)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("config_entry.listAll"),
            Routing.read(),
            ConfigEntryListAllRequestCodec.INSTANCE,
            EntryResponseCodecs.SEVERAL_KINDS);

    /** Resolves the central configuration of a proxy or gateway. */
    public static final Method<ServiceConfigRequest, ServiceConfigResponse> RESOLVE_SERVICE_CONFIG = new Method<>(
            "ConfigEntry.ResolveServiceConfig",
            PermissionRules.of(require(SERVICE, READ, ServiceConfigRequest::name)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("config_entry.resolve_service_config"),
            Routing.read(),
            AnyServiceConfigRequestCodec.INSTANCE,
            new NestedCodec<>(
                    ServiceConfigResponseCodec.ZERO,
                    ServiceConfigResponseCodec.INSTANCE.goType(),
                    ServiceConfigResponseCodec.INSTANCE::writeJson,
                    ServiceConfigResponseCodec.INSTANCE::writeMsgpack,
                    ServiceConfigResponseCodec.INSTANCE::readMsgpack));

    private ConfigMethods() {}

    /** Entries are written in the primary datacenter, except exported services, which are local to each datacenter. */
    private static boolean isReplicated(ConfigEntryRequest request, boolean aclsEnabled, boolean storesTokens) {
        return request.entry() == null || !request.entry().kind().equals(EntryKind.EXPORTED_SERVICES.text());
    }

    private static ConfigEntryRequest withDatacenter(ConfigEntryRequest request, String datacenter) {
        return new ConfigEntryRequest(datacenter, request.op(), request.entry(), request.writeRequest());
    }
}
