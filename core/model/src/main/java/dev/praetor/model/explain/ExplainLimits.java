package dev.praetor.model.explain;

import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Limits on a request to explain access. An explanation uses far more memory than the resource name in the request. */
public final class ExplainLimits {

    private static final int MAX_REQUESTS = 64;
    private static final int MAX_SEGMENT_BYTES = 16 * 1024;

    private ExplainLimits() {}

    /**
     * Rejects a request that is too large.
     *
     * @throws IllegalArgumentException naming the limit that is exceeded
     */
    public static void check(List<ACLAuthorizationRequest> requests) {
        if (requests.size() > MAX_REQUESTS) {
            throw new IllegalArgumentException(
                    "Refusing to explain more than " + MAX_REQUESTS + " permissions at once");
        }
        for (int index = 0; index < requests.size(); index++) {
            String segment = requests.get(index).segment();
            if (segment.length() > MAX_SEGMENT_BYTES
                    || segment.getBytes(StandardCharsets.UTF_8).length > MAX_SEGMENT_BYTES) {
                throw new IllegalArgumentException(
                        "The Segment at index " + index + " exceeds the limit of " + MAX_SEGMENT_BYTES + " bytes");
            }
        }
    }
}
