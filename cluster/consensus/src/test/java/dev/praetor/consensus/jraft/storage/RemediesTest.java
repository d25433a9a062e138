package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

final class RemediesTest {
    private static String remedy(Status.Code code, Status.SubCode detail) {
        return Remedies.failure("open", new RocksDBException(new Status(code, detail, "")), "; replace")
                .getMessage()
                .replaceFirst("^[^;]*", "");
    }

    @Test
    void advisesReplacingOnlyDamagedData() {
        assertThat(remedy(Status.Code.IOError, Status.SubCode.NoSpace)).startsWith("; free some space");
        assertThat(remedy(Status.Code.IOError, Status.SubCode.None)).startsWith("; check the disk");
        assertThat(Remedies.failure("open", new AccessDeniedException("raft_meta"), "; replace")
                        .getMessage())
                .contains("permissions");
        assertThat(remedy(Status.Code.Corruption, Status.SubCode.None)).isEqualTo("; replace");
    }
}
