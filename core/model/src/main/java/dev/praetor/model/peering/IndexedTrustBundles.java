package dev.praetor.model.peering;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing trust bundles by peer name. */
@GoStruct("IndexedTrustBundles")
public record IndexedTrustBundles(
        @Nullable List<TrustBundle> bundles, @Inline QueryMeta meta) {

    public List<TrustBundle> all() {
        return bundles == null ? List.of() : bundles;
    }
}
