package dev.praetor.model.query.template;

/** A 1-based line and column. */
record Position(int line, int column) {

    @Override
    public String toString() {
        return line + ":" + column;
    }
}
