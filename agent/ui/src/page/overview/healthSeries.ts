import type { HistoryRecord, Version } from '../../api/history';
import type { Check, Health } from '../../api/records';
import { healthOf } from '../../text/health';
import { healthOfVersion } from '../history/describe';

/** The numbers of failing checks at one moment. */
export interface Counts {
    readonly critical: number;
    readonly warning: number;
}

export interface Interval {
    /** In milliseconds since the epoch. */
    readonly start: number;
    /** The counts at its worst moment, or undefined if the records do not reach back to it. */
    readonly worst: Counts | undefined;
}

/**
 * Counts the failing checks in consecutive intervals, oldest first, by undoing records from the present. Pure.
 *
 * @param failing the checks that are not passing now
 * @param records newest first. Nothing is known about the time before the last one, or before a restore
 * @param starts the start of each interval, in ascending order
 */
export function healthSeries(
    failing: readonly Check[],
    records: readonly HistoryRecord[],
    starts: readonly number[],
): readonly Interval[] {
    const restore = records.findIndex(({ Kind }) => Kind === 'restore');
    const usable = restore < 0 ? records : records.slice(0, restore + 1);
    const tally = new Tally();
    for (const check of failing) {
        tally.set(check.Node, check.CheckID, healthOf(check));
    }
    // The two inputs are loaded separately. Where they disagree, the newest record of a check decides.
    for (const record of usable.toReversed()) {
        tally.apply(record, record.After);
    }
    // A change between the other role and a failure leaves no record, because the status stays critical.
    for (const check of failing.filter(({ Status }) => Status === 'critical')) {
        tally.refine(check.Node, check.CheckID, healthOf(check));
    }
    const remaining = usable.values();
    let record = remaining.next().value;
    const newestFirst = starts.toReversed().map((start) => {
        let worst = record && tally.counts();
        while (worst && record && Date.parse(record.Time) >= start) {
            const { Index } = record;
            tally.apply(record, record.Before);
            record = remaining.next().value;
            // The states in the middle of a write never existed.
            if (record?.Index !== Index) {
                worst = worse(worst, tally.counts());
            }
        }
        return { start, worst };
    });
    return newestFirst.reverse();
}

export const worse = (a: Counts, b: Counts) => ((b.critical - a.critical || b.warning - a.warning) > 0 ? b : a);

/** The health of each check, with running totals. */
class Tally {
    private readonly healths = new Map<string, Health>();
    private readonly totals = { passing: 0, warning: 0, critical: 0, maintenance: 0, 'other-role': 0 };

    set(node: string, id: string, health: Health): void {
        const key = `${node}\n${id}`;
        this.totals[this.healths.get(key) ?? 'passing'] -= 1;
        this.totals[health] += 1;
        this.healths.set(key, health);
    }

    /** Sets the health of a check that is known to be critical or in its other role. */
    refine(node: string, id: string, health: Health): void {
        const known = this.healths.get(`${node}\n${id}`);
        if (known === 'critical' || known === 'other-role') {
            this.set(node, id, health);
        }
    }

    apply({ Kind, Node, ID }: HistoryRecord, version: Version | null): void {
        if (Kind === 'check') {
            this.set(Node, ID, version ? healthOfVersion(ID, version) : 'passing');
        }
    }

    counts(): Counts {
        return { critical: this.totals.critical, warning: this.totals.warning };
    }
}
