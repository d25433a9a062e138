package dev.praetor.base.go;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expected values are the output of Go 1.23. */
class GoFloatTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0, 0",
        "-0.0, -0, 0",
        "3, 3, 3",
        "-1.5, -1.5, -1.5",
        "0.1, 0.1, 0.1",
        "1e-6, 0.000001, 1e-06",
        "1e-7, 1e-7, 1e-07",
        "2.5e-10, 2.5e-10, 2.5e-10",
        "123456, 123456, 123456",
        "1234567, 1234567, 1.234567e+06",
        "1e20, 100000000000000000000, 1e+20",
        "1e21, 1e+21, 1e+21",
        "2e-323, 2e-323, 2e-323",
        "1.7976931348623157e308, 1.7976931348623157e+308, 1.7976931348623157e+308"
    })
    void writesTheFewestDigits(double value, String json, String general) {
        assertThat(GoFloat.json(value)).isEqualTo(json);
        assertThat(GoFloat.general(value)).isEqualTo(general);
    }

    @ParameterizedTest
    @CsvSource({"0.1, 0.1", "1.0e-7, 1e-7", "16777216, 16777216", "1e-45, 1e-45"})
    void writesFewerDigitsForFloat32(float value, String json) {
        assertThat(GoFloat.json(value)).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource({"NaN, NaN", "Infinity, +Inf", "-Infinity, -Inf"})
    void formatsNonFiniteValues(double value, String general) {
        assertThat(GoFloat.general(value)).isEqualTo(general);
    }
}
