package dev.praetor.base.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class BudgetTest {

    @Test
    void allowsExactlyTheLimit() {
        Budget budget = Budget.of(2 << 20, "the route table", "use fewer routes");
        budget.charge(1 << 20);
        budget.charge(1 << 20);

        assertThatThrownBy(() -> budget.charge(1))
                .isInstanceOf(MemoryLimitException.class)
                .hasMessage("the route table exceeds the limit of 2 MiB; use fewer routes");
    }

    @Test
    void doesNotOverflow() {
        Budget budget = Budget.of(10, "the list", "shorten it");
        budget.charge(5);

        assertThatThrownBy(() -> budget.charge(Long.MAX_VALUE))
                .hasMessage("the list exceeds the limit of 10 bytes; shorten it");
    }

    @Test
    void onlyCountsWithoutLimit() {
        Budget budget = Budget.unlimited();
        budget.charge(Long.MAX_VALUE);
        budget.charge(1);

        assertThat(budget.spent()).isEqualTo(Long.MAX_VALUE);
    }
}
