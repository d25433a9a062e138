package dev.praetor.model.error;

import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.feature.FeatureErrors;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.recovery.RecoveryPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The errors that callers handle differently. Base every retry, routing and status decision on a code, because messages
 * quote user input.
 *
 * <p>The code that throws an error names its code, and code that wraps an error passes the code on. Consul's protocols
 * carry only a message, so each code also lists its messages, and the receiving process {@linkplain #parse parses} them.
 * A message has a code if it equals one of them after the {@linkplain ErrorMessages fixed prefixes}; a final {@code *}
 * stands for any details. An error therefore has the same code on every agent that it passes, whether it comes from
 * Consul or from any release of Praetor. Never start an error message with unquoted input.
 *
 * <p>Whether another server could serve the request depends on the hop, so {@link Obstacle} decides that.
 */
public enum ErrorCode {
    /** The request had no effect, so even a write can be retried. */
    NO_LEADER("No cluster leader", "No cluster leader: *"),
    /** The write may or may not have been applied. Only a write with a ticket can be sent again. */
    OUTCOME_UNKNOWN("leadership lost while committing log", ErrorMessages.OUTCOME_UNKNOWN + "*"),
    /** The cluster cannot deduplicate the write, so this attempt had no effect. */
    TICKET_EXPIRED(ErrorMessages.TICKET_EXPIRED),
    /** The receipt of a repeated write holds a rejection. The original error follows. */
    RECORDED_REJECTION(ErrorMessages.RECORDED_REJECTION + "*"),
    NO_PATH_TO_DATACENTER("No path to datacenter"),
    INDEX_NOT_APPLIED("Timed out waiting for min-index *"),
    RATE_LIMITED(
            "RPC rate limit exceeded*",
            "rate limit exceeded, try again later or against a different server*",
            CaErrors.RATE_LIMITED),
    LEADER_RATE_LIMITED("rate limit exceeded for operation that can only be performed by the leader*"),
    STORE_FULL("State store quota exceeded: *", "Raft error when restoring snapshot: State store quota exceeded: *"),
    /** A value breaks one of the {@code key_rules}. */
    INVALID_VALUE("Invalid value for key *"),
    TOO_MANY_CHECKS("Too many checks: *"),
    UNKNOWN_METHOD("rpc: can't find *"),
    FEATURE_UNAVAILABLE(FeatureErrors.UNAVAILABLE + "*"),

    PERMISSION_DENIED("Permission denied*"),
    AUTH_METHOD_NOT_FOUND("ACL not found: auth method *"),
    /** A server lacks the request's token, which may be new or deleted. The request had no effect, and can be retried. */
    TOKEN_UNVERIFIED(ErrorMessages.TOKEN_UNVERIFIED),
    /** The request's own token is unknown. */
    TOKEN_NOT_FOUND("ACL not found*", "token has expired: ACL not found"),
    /** The request names an ACL object that does not exist. */
    ACL_OBJECT_NOT_FOUND(
            "token does not exist: ACL not found",
            "token not found in namespace *",
            "Requested token does not exist: ACL not found",
            "policy does not exist: ACL not found",
            "role does not exist: ACL not found",
            "auth method does not exist: ACL not found",
            "binding rule does not exist: ACL not found"),
    ROOT_TOKEN("Cannot resolve root ACL"),
    ACL_DISABLED("ACL support disabled"),
    ALREADY_BOOTSTRAPPED("ACL bootstrap no longer allowed*"),
    TOKEN_WITHOUT_PRIVILEGES("Token has no privileges"),

    INVALID_REQUEST(JoinErrors.INVALID + "*", "Invalid OIDC login request: *", "Regular expression \"*"),
    CONFLICT(JoinErrors.CONFLICT + "*", RecoveryPlan.CONFLICT + "*", MigrationStatus.CONFLICT + "*"),
    /** A deregistration names a check that does not exist, and its token lacks {@code node:write}. */
    CHECK_ALREADY_REMOVED("Unknown check ID '*"),
    CHECK_WITHOUT_TTL("CheckID \"*"),
    /** Consul 1.22 rejects a service that repeats its default port in {@code Port}. */
    PORT_BESIDE_PORTS("1 error occurred:\n\t* Cannot set both Port and Ports*"),
    QUERY_NOT_FOUND("Query not found"),
    INTENTION_NOT_FOUND("Intention not found"),
    INVALID_INTENTION_ID(
            "failed config entry lookup: index error: UUID *",
            "failed config entry lookup: index error: Invalid UUID*"),
    LEGACY_INTENTION_API("cannot use legacy intention API *"),

    MESH_DISABLED(CaErrors.DISABLED),
    ENROLLMENT_DISABLED(
            "AutoEncrypt.AllowTLS must be enabled in order to use this endpoint", "Auto Config is disabled"),
    CA_NOT_INITIALIZED(CaErrors.NOT_INITIALIZED),
    CA_STATE_READ_ONLY(CaErrors.STATE_READ_ONLY),
    INVALID_CSR(
            "SPIFFE ID in CSR*",
            "CSR has *",
            "CSR SAN *",
            "unsupported elliptic curve; *",
            "unsupported key algorithm *",
            "RSA key has *",
            "RSA public exponent *",
            "subject alternative name \"*",
            "malformed certificate signing request*",
            "the signature of the certificate signing request is invalid",
            "no PEM-encoded data found*",
            "first PEM-block *",
            "PEM block has *"),

    PEERING_DISABLED(PeeringErrors.DISABLED),
    PEERING_SECRET_INVALID(PeeringErrors.BAD_ESTABLISHMENT_SECRET + "*"),
    PEERING_TOKEN_REJECTED(PeeringErrors.NEW_TOKEN_NEEDED + "*"),
    PEER_UNREACHABLE(PeeringErrors.UNREACHABLE + "*"),

    /** The message starts with an HTTP status, which {@code HistoryException} reads. */
    HISTORY("history error *"),

    /** Any other error. */
    OTHER;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> messages;

    ErrorCode(String... messages) {
        this.messages = List.of(messages);
    }

    /** Returns the code of a failure, or of the nearest cause that has one. */
    public static ErrorCode of(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CodedError coded) {
                return coded.code();
            }
        }
        return OTHER;
    }

    /** Returns the first code that matches a message. Call it only for a message from another process. */
    public static ErrorCode parse(String message) {
        if (ErrorMessages.startsWithInput(message)) {
            return OTHER;
        }
        String bare = ErrorMessages.withoutPrefixes(message);
        for (ErrorCode code : values()) {
            for (String known : code.messages) {
                if (known.endsWith("*") ? bare.regionMatches(0, known, 0, known.length() - 1) : bare.equals(known)) {
                    return code;
                }
            }
        }
        return OTHER;
    }

    /** Returns whether this is any form of Consul's {@code ACL not found}. */
    public boolean isAclNotFound() {
        return this == TOKEN_NOT_FOUND || this == ACL_OBJECT_NOT_FOUND || this == AUTH_METHOD_NOT_FOUND;
    }

    /** Returns whether a rate limit rejected the request. */
    public boolean isRateLimit() {
        return this == RATE_LIMITED || this == LEADER_RATE_LIMITED;
    }

    /** Returns whether ACLs rejected the request, which is status 403 over HTTP. */
    public boolean isDenial() {
        return this == PERMISSION_DENIED || isAclNotFound();
    }

    /** Returns whether a server lacks the token. It may have been deleted, so nothing that was cached for it may be used. */
    public boolean isTokenMissing() {
        return this == TOKEN_UNVERIFIED || isAclNotFound();
    }

    /** Returns whether a cached response to the request must be discarded. */
    public boolean revokesAccess() {
        return this == PERMISSION_DENIED || isTokenMissing();
    }
}
