package dev.praetor.agent.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a cached response is fresh enough (http-api.md 1.2, Cache-Control; semantics.md, end of section 1). */
class FreshnessTest {

    private static Duration seconds(long seconds) {
        return Duration.ofSeconds(seconds);
    }

    private static QueryOptions maxAge(long seconds) {
        return new QueryOptionsBuilder().maxAge(seconds(seconds)).build();
    }

    @Test
    void acceptsAnyAgeWithoutMaxAge() {
        assertThat(Freshness.isFresh(maxAge(0), Duration.ofDays(2))).isTrue();
    }

    @Test
    void acceptsResponsesUpToMaxAge() {
        assertThat(Freshness.isFresh(maxAge(5), seconds(5))).isTrue();
        assertThat(Freshness.isFresh(maxAge(5), seconds(5).plusNanos(1))).isFalse();
    }

    @Test
    void mustRevalidateRejectsCachedResponses() {
        QueryOptions options = new QueryOptionsBuilder()
                .mustRevalidate(true)
                .staleIfError(seconds(9))
                .build();
        assertThat(Freshness.isFresh(options, Duration.ZERO)).isFalse();
        assertThat(Freshness.allowsStaleOnError(options, Duration.ZERO)).isFalse();
    }

    @Test
    void addsStaleIfErrorToMaxAge() {
        QueryOptions options =
                QueryOptionsBuilder.from(maxAge(5)).staleIfError(seconds(10)).build();
        assertThat(Freshness.allowsStaleOnError(options, seconds(15))).isTrue();
        assertThat(Freshness.allowsStaleOnError(options, seconds(16))).isFalse();
        assertThat(Freshness.allowsStaleOnError(maxAge(5), seconds(1))).isFalse();
    }

    @Test
    void comparesIndexesUnsigned() {
        assertThat(Freshness.isAfter(7, 0)).isTrue();
        assertThat(Freshness.isAfter(7, 7)).isFalse();
        assertThat(Freshness.isAfter(-1, 7)).isTrue();
        assertThat(Freshness.isAfter(7, -1)).isFalse();
    }
}
