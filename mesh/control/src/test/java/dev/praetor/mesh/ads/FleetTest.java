package dev.praetor.mesh.ads;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FleetTest {

    @Test
    void anOverloadedServerShedsStreamsGraduallyDownToItsShare() {
        Fleet fleet = new Fleet(300, 3);
        assertThat(fleet.toMove(300)).isEqualTo(15);
        int streams = 300;
        while (fleet.toMove(streams) > 0) {
            streams -= fleet.toMove(streams);
        }
        assertThat(streams).isEqualTo(110);
    }

    @Test
    void nothingMovesWithoutAnotherServerOrBelowTheShare() {
        assertThat(new Fleet(10, 1).toMove(50)).isZero();
        assertThat(new Fleet(10, 0).toMove(50)).isZero();
        assertThat(new Fleet(1, 5).toMove(1)).isZero();
        assertThat(new Fleet(10, 3).toMove(0)).isZero();
    }
}
