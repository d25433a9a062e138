package dev.praetor.base.hcl;

/** A position in the input. Lines and columns are 1-based, and columns count characters. Line 0 means unknown. */
record Position(int line, int column) {

    static final Position UNKNOWN = new Position(0, 0);

    @Override
    public String toString() {
        return line == 0 ? "-" : line + ":" + column;
    }
}
