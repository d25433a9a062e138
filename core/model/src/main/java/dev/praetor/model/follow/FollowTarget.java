package dev.praetor.model.follow;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.AllHealthRequestBuilder;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.wire.GoStruct;
import org.jspecify.annotations.Nullable;

/**
 * The rows that an event stream follows: the instances of one service, those of many, or else keys. The nested requests
 * carry no datacenter and no options.
 *
 * @param recurse whether {@code key} is a prefix
 */
@GoStruct("FollowTarget")
public record FollowTarget(
        Bytes key,
        boolean recurse,
        @Nullable ServiceSpecificRequest service,
        @Nullable AllHealthRequest health) {

    public static FollowTarget of(Bytes key, boolean recurse) {
        return new FollowTarget(key, recurse, null, null);
    }

    public static FollowTarget of(ServiceSpecificRequest request) {
        ServiceSpecificRequest service = ServiceSpecificRequestBuilder.from(request)
                .datacenter("")
                .source(QuerySourceCodec.ZERO)
                .options(QueryOptionsCodec.ZERO)
                .build();
        return new FollowTarget(Bytes.EMPTY, false, service, null);
    }

    public static FollowTarget of(AllHealthRequest request) {
        AllHealthRequest health = AllHealthRequestBuilder.from(request)
                .datacenter("")
                .options(QueryOptionsCodec.ZERO)
                .build();
        return new FollowTarget(Bytes.EMPTY, false, null, health);
    }

    public boolean isKeys() {
        return service == null && health == null;
    }
}
