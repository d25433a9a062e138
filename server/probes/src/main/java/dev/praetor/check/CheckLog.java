package dev.praetor.check;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Writes log lines tagged with a check ID. */
public record CheckLog(String checkId) {

    /** Logs nothing. Servers use it, because errors quote the targets of thousands of checks. */
    public static final CheckLog SILENT = new CheckLog("");

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /**
     * @param message Consul's log message
     * @param key the field name for the value, such as {@code error}
     */
    void write(Level level, String message, String key, Object value) {
        if (equals(SILENT)) {
            return;
        }
        LOG.atLevel(level).addKeyValue("check", checkId).addKeyValue(key, value).log(message);
    }
}
