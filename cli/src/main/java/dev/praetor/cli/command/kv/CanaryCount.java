package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;

/** The value of {@code -canary}: how many instances of each service try a change. */
record CanaryCount(int amount, boolean isPercentage) {

    static CanaryCount parse(String text) throws ClientException {
        if (!text.matches("[1-9][0-9]{0,8}|([1-9][0-9]?|100)%")) {
            throw new ClientException("invalid -canary " + GoQuote.quote(text)
                    + ": use a positive number such as 1, or a whole percentage from 1% to 100%");
        }
        return new CanaryCount(Integer.parseInt(text.replace("%", "")), text.endsWith("%"));
    }

    /** Rounds up, so that every service has a canary. */
    int of(int instances) {
        return isPercentage ? Math.ceilDiv(instances * amount, 100) : Math.min(amount, instances);
    }
}
