package dev.praetor.agent.local;

import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import org.jspecify.annotations.Nullable;

/** The file of a check in {@code data_dir/checks} (config.md 8.3). */
@GoStruct(value = "persistedCheck", lenient = true)
public record PersistedCheck(
        HealthCheck check, @Key("ChkType") @Nullable CheckType type, String token, String source) {

    /** Maintenance mode has no type, because Consul drops a check whose type is present but empty. */
    static PersistedCheck of(LocalCheck local) {
        return new PersistedCheck(
                local.check(),
                local.isMaintenance() ? null : local.type(),
                local.token(),
                local.origin().persistedName());
    }

    /** Consul marks maintenance mode as configured, although no file defines it and a reload must keep it. */
    LocalCheck toLocal() {
        return type == null
                ? new LocalCheck(check, CheckTypeCodec.ZERO, token, Origin.API, null)
                : new LocalCheck(check, type, token, Origin.of(source), null);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "PersistedCheck[" + check.checkId() + "]";
    }
}
