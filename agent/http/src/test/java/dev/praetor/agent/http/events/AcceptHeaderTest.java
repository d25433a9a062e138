package dev.praetor.agent.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptHeaderTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        text/event-stream                               | true
        Text/Event-Stream; charset=utf-8                | true
        text/event-stream, application/json             | true
        application/json;q=0.9, text/event-stream       | true
        */*, text/event-stream                          | true
        text/html, text/event-stream;q=0.1              | true
        text/event-stream;q=high                        | true
        application/json, text/event-stream, text/plain | false
        text/plain,text/event-stream                    | false
        text/event-stream;q=0.5, application/json       | false
        text/event-stream; q=.5, */*                    | false
        text/event-stream;q=0                           | false
        text/event-streams                              | false
        text/*                                          | false
        ',;,'                                           | false
        """)
    void streamsOnlyIfTheClientPrefersIt(String header, boolean streams) {
        assertThat(AcceptHeader.prefersStream(header)).isEqualTo(streams);
    }
}
