package dev.praetor.server.journal;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.history.HistoryException;

/**
 * Meters the memory that one read of the journal holds. It also checks the free heap as it goes, because the state and
 * other reads share it. Not thread-safe.
 */
public final class ReadBudget {

    private final Budget budget;
    private long checked;

    public ReadBudget() {
        this(HeapShare.HISTORY_READ.bytes());
    }

    ReadBudget(long limit) {
        budget = new Budget(
                limit,
                () -> HistoryException.unavailable(
                        "Not enough memory to read the history: the request exceeds the limit of " + limit
                                + " bytes; select fewer objects or a later point; " + HeapShare.REMEDY));
    }

    /** Reserves memory, or throws {@link HistoryException} 503 if the bytes do not fit. */
    public void charge(long bytes) {
        budget.charge(bytes);
        if (budget.spent() - checked >= Headroom.LARGE) {
            try {
                Headroom.PROCESS.require(budget.spent() - checked, "the history records");
            } catch (MemoryLimitException exhausted) {
                throw HistoryException.unavailable(String.valueOf(exhausted.getMessage()));
            }
            checked = budget.spent();
        }
    }
}
