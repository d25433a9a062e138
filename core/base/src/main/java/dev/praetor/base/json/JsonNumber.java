package dev.praetor.base.json;

/** A number kept as its source text, so that 64-bit integers lose no precision. */
public record JsonNumber(String text) {

    public double doubleValue() {
        return Double.parseDouble(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
