package dev.praetor.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.Collections;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BoundedParserTest {
    private static Message parse(byte[] encoded) throws IOException {
        return BoundedParser.parse(AppendEntriesRequest.parser(), encoded);
    }

    private static AppendEntriesRequest append(int entries, long entryLength, int dataLength) {
        EntryMeta entry = EntryMeta.newBuilder()
                .setTerm(1)
                .setType(EntryType.ENTRY_TYPE_DATA)
                .setDataLen(entryLength)
                .build();
        return AppendEntriesRequest.newBuilder()
                .setGroupId("praetor")
                .setServerId("a:1")
                .setPeerId("b:1")
                .setTerm(1)
                .setPrevLogTerm(1)
                .setPrevLogIndex(1)
                .setCommittedIndex(1)
                .addAllEntries(Collections.nCopies(entries, entry))
                .setData(ByteString.copyFrom(new byte[dataLength]))
                .build();
    }

    @Test
    void acceptsTheLargestBatch() throws IOException {
        AppendEntriesRequest request = append(1024, 1536, 1024 * 1536);
        assertThat(parse(request.toByteArray())).isEqualTo(request);
    }

    /** Empty entries, entries with empty peers, and unknown fields. */
    @ParameterizedTest
    @ValueSource(strings = {"3a003a00", "3a041a001a00", "7800"})
    void rejectsAMessageThatExpands(String field) {
        byte[] encoded = HexFormat.of().parseHex(field.repeat(100_000));
        assertThatThrownBy(() -> parse(encoded)).hasMessageContaining("exceeds the limit of 8 MiB");
    }

    @Test
    void rejectsAnEntryThatIsLongerThanItsData() {
        assertThatThrownBy(() -> parse(append(1, 2_000_000_000, 10).toByteArray()))
                .hasMessage("the entry length 2000000000 is not between 0 and 10");
    }
}
