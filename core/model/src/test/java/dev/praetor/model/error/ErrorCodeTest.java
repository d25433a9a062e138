package dev.praetor.model.error;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoErrors;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.peering.PeeringErrors;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorCodeTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "NO_LEADER | No cluster leader",
                "NO_LEADER | No cluster leader: the migration has paused writes",
                "INVALID_CSR | unsupported key algorithm 1.2.840.10040.4.1; use EC, RSA or Ed25519",
                "NO_PATH_TO_DATACENTER | failed to get CA roots from primary DC: No path to datacenter",
                "PERMISSION_DENIED | rpc error: code = Unknown desc = Permission denied: anonymous token lacks"
                        + " permission",
                "TOKEN_NOT_FOUND | ACL not found",
                "ACL_OBJECT_NOT_FOUND | token does not exist: ACL not found",
                "AUTH_METHOD_NOT_FOUND | ACL not found: auth method \"k8s\" not found",
                "TOKEN_WITHOUT_PRIVILEGES | Failed to apply token write request: Token has no privileges",
                "RATE_LIMITED | rate limit exceeded, try again later or against a different server: too many snapshots",
                "UNKNOWN_METHOD | rpc: can't find service Praetor.Search",
                "QUERY_NOT_FOUND | Query not found",
                "CONFLICT | Conflict: the name is taken"
            })
    void codeSurvivesForwardingButNotQuoting(ErrorCode code, String message) {
        assertThat(ErrorCode.parse(message)).isEqualTo(code);
        assertThat(ErrorCode.parse(ErrorMessages.FORWARDED.repeat(3) + message)).isEqualTo(code);

        assertThat(ErrorCode.parse("Permission denied: anonymous token lacks permission on \"" + message + "\""))
                .isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(List.of(
                        "invalid config entry kind: " + message,
                        "raft apply failed: invalid session " + ErrorMessages.FORWARDED + message,
                        GoErrors.format(List.of(message)),
                        message + PeeringErrors.INVALID_NAME,
                        message + PeeringErrors.INVALID_ADDRESS))
                .map(ErrorCode::parse)
                .containsOnly(ErrorCode.OTHER);
    }

    @Test
    void similarWordsAreNotAnInvalidCsr() {
        assertThat(List.of("unsupported kind \"x\"", "RSA key length must be 2048 or 4096 bits"))
                .map(ErrorCode::parse)
                .containsOnly(ErrorCode.OTHER);
    }

    @Test
    void remotePeerCannotChooseTheCode() {
        String attempt = PeeringErrors.UNREACHABLE + "\"10.0.0.1:8503\": No cluster leader";

        assertThat(ErrorCode.parse(GoErrors.format(List.of(attempt, attempt)))).isEqualTo(ErrorCode.PEER_UNREACHABLE);
    }

    @Test
    void operatingSystemErrorsHaveNoCode() {
        assertThat(ErrorCode.of(new IOException("Permission denied"))).isEqualTo(ErrorCode.OTHER);
    }

    @Test
    void peerNameCannotImitateAHistoryError() {
        String message = HistoryException.unavailable("busy").getMessage();

        assertThat(HistoryException.parse(message).status()).isEqualTo(503);
        assertThat(HistoryException.parse(PeeringErrors.invalidName(message))).isNull();
    }

    @Test
    void anUnverifiedTokenIsADenialOnlyForOlderAgents() {
        ErrorCode code = ErrorCode.parse(ErrorMessages.FORWARDED + ErrorMessages.TOKEN_UNVERIFIED);
        assertThat(code).isEqualTo(ErrorCode.TOKEN_UNVERIFIED);
        assertThat(code.isDenial()).isFalse();
        assertThat(ErrorMessages.TOKEN_UNVERIFIED)
                .as("matched by Consul and by 0.6")
                .startsWith("ACL not found");
    }
}
