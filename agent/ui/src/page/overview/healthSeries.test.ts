import { expect, it } from 'vitest';
import type { HistoryRecord } from '../../api/history';
import type { Check } from '../../api/records';
import { healthSeries } from './healthSeries';

const change = (time: number, ID: string, before: string, after: string, Kind = 'check') =>
    ({
        Index: time,
        Time: new Date(time).toISOString(),
        Kind,
        Node: 'n',
        ID,
        Before: before ? { Status: before } : null,
        After: after ? { Status: after } : null,
    }) as HistoryRecord;

/** Returns critical/warning for each of five intervals of 10 ms. */
function series(critical: readonly string[], ...records: HistoryRecord[]): string {
    const failing = critical.map((CheckID) => ({ Node: 'n', CheckID, Status: 'critical' }) as Check);
    return healthSeries(failing, records.reverse(), [0, 10, 20, 30, 40])
        .map(({ worst }) => (worst ? `${worst.critical}/${worst.warning}` : '?'))
        .join(' ');
}

it('shows a short outage, and checks that failed before the first record', () => {
    expect(
        series(
            ['old'],
            change(11, 'a', '', 'warning'),
            change(31, 'a', 'warning', 'critical'),
            change(32, 'a', 'critical', ''),
        ),
    ).toBe('? 1/1 1/1 2/0 1/0');
});

it('counts a check once when the records are ahead of the current checks', () => {
    expect(series(['a'], change(1, 'a', '', 'critical'), change(21, 'a', 'critical', 'passing'))).toBe(
        '1/0 1/0 1/0 0/0 0/0',
    );
});

it('ignores maintenance and the states within one write', () => {
    expect(series(['b', '_node_maintenance'], change(41, 'b', '', 'critical'), change(41, 'a', 'critical', ''))).toBe(
        '? ? ? ? 1/0',
    );
});

it('claims nothing without records or before a restore', () => {
    expect(series(['a'])).toBe('? ? ? ? ?');
    expect(series([], change(1, 'a', '', 'critical'), change(31, '', '', '', 'restore'))).toBe('? ? ? 0/0 0/0');
});

it('does not count a database that reached its other role without a record', () => {
    const Output = 'PostgreSQL db:5432: wrong role: the server is a replica';
    const failing = [{ Node: 'n', CheckID: 'db', Status: 'critical', Output } as Check];
    const [interval] = healthSeries(failing, [change(1, 'db', '', 'critical')], [10]);
    expect(interval?.worst).toEqual({ critical: 0, warning: 0 });
});
