package dev.praetor.cli.flag;

/** Parses and stores the value of a flag. */
@FunctionalInterface
interface FlagValue {

    /**
     * Sets the value.
     *
     * @throws FlagException if the value is invalid; the message gives only the reason
     */
    void set(String text) throws FlagException;
}
