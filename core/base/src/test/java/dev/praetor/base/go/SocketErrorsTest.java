package dev.praetor.base.go;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketErrorsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Connection refused: /127.0.0.1:8300                                     | connection refused
        finishConnect(..) failed: Connection refused: s1/10.0.0.1:8300          | connection refused
        recvAddress(..) failed with error(-104): Connection reset by peer       | connection reset by peer
        Network is unreachable: /10.77.0.1:8301                                 | network is unreachable
        bind(..) failed with error(-98): Address already in use                 | address already in use
        writev(..) failed with error(-105): No buffer space available           | No buffer space available
        the frame is too long                                                   | the frame is too long
        """)
    void usesTheSystemErrorMessage(String text, String reason) {
        assertThat(SocketErrors.reason(new ConnectException(text))).isEqualTo(reason);
    }

    @Test
    void infersTheReasonWithoutAMessage() {
        assertThat(SocketErrors.reason(new NoRouteToHostException("null: /10.77.0.1:8301")))
                .isEqualTo("network is unreachable");
        NoRouteToHostException late = new NoRouteToHostException();
        late.setStackTrace(new StackTraceElement[] {new StackTraceElement("Socket", "finishConnect", "", 1)});
        assertThat(SocketErrors.reason(late)).isEqualTo("no route to host");
        assertThat(SocketErrors.reason(new ClosedChannelException())).isEqualTo("use of closed network connection");
        assertThat(SocketErrors.reason(new IOException())).isEqualTo("IOException");
    }
}
