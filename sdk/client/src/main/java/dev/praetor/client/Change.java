package dev.praetor.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A record in the cluster's {@link History}.
 *
 * {@snippet lang = java :
 * for (Change change : client.history().keys("app/").list(10)) {
 *     System.out.println(change.name() + " was " + change.before().orElse("absent") + " until " + change.time());
 * }
 * }
 *
 * @param index the index of the write; the changes of one transaction share it
 * @param time the leader's time of the write
 * @param kind {@code key}, {@code service}, {@code check} or, {@linkplain History.Changes#withTrials() on request},
 *     {@code trial}
 * @param name the key name, the service name or a trial's prefix
 * @param node the node of a service instance or check; otherwise empty
 * @param id the ID of a service instance, check or trial; empty for a key
 * @param operation {@code create}, {@code update} or {@code delete}
 * @param author the origin of the write
 * @param before the previous value of a key, or the previous instance, check or trial as JSON; empty if it did not
 *     exist or was erased
 * @param after the new value, in the same form; empty if it was deleted or erased
 */
public record Change(
        long index,
        Instant time,
        String kind,
        String name,
        String node,
        String id,
        String operation,
        Author author,
        Optional<String> before,
        Optional<String> after) {

    /**
     * The origin of a write. Unknown parts are empty.
     *
     * @param cause {@code request}, {@code ttl}, {@code session}, {@code rollback}, {@code sync}, {@code probe},
     *     {@code check-ttl} or {@code cluster}
     * @param accessorId the accessor ID of the ACL token
     * @param description the author's name: the identity that logged in, such as {@code ada@example.com (sso:00u1a2b3)},
     *     or else the description of the token
     * @param address the address of the HTTP client; requires {@code acl:read}
     */
    public record Author(String cause, String accessorId, String description, String address) {}
}
