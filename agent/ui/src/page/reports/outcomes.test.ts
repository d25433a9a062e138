import { expect, it } from 'vitest';
import type { Report } from '../../api/reports';
import { type ReportRow, rowsOfCandidate, rowsOfInstance, rowsOfKey, summaryOf } from './outcomes';

const report = (ServiceID: string, Status: Report['Status'], Index: number, rest: Partial<Report> = {}): Report => ({
    Node: 'app-01',
    ServiceID,
    ServiceName: 'shop',
    Prefix: 'shop/',
    Index,
    Status,
    Reason: '',
    Health: 'passing',
    Pending: false,
    ...rest,
});

const texts = (rows: readonly ReportRow[]) => rows.map((row) => `${row.report.ServiceID} ${row.outcome}`);

it('counts only reports that cover the version of the key, most urgent first', () => {
    const rows = rowsOfKey(
        [
            report('a', 'applied', 10),
            report('b', 'applied', 9),
            report('c', 'rejected', 9),
            report('d', 'restart-needed', 11),
            report('e', 'rejected', 10),
        ],
        10,
    );
    expect(texts(rows)).toEqual(['e rejected', 'd restart-needed', 'b pending', 'c pending', 'a applied']);
    expect(summaryOf(rows).replaceAll('\u00a0', ' ')).toBe(
        '1 rejected · 1 restart needed · 2 not reported yet · 1 applied',
    );
});

it('keeps an applied key applied when another key changes, but awaits a new verdict after a rejection', () => {
    const reports = [report('a', 'applied', 10, { Pending: true }), report('b', 'rejected', 10, { Pending: true })];
    expect(texts(rowsOfKey(reports, 10))).toEqual(['b pending', 'a applied']);
    expect(texts(rowsOfInstance(reports))).toEqual(['a pending', 'b pending']);
});

it('lists an instance once, even if several of its prefixes cover the key', () => {
    const reports = [
        report('a', 'applied', 10),
        report('a', 'rejected', 10, { Prefix: 'shop/db/' }),
        report('a', 'applied', 10, { Node: 'app-02' }),
    ];
    expect(texts(rowsOfKey(reports, 10))).toEqual(['a rejected', 'a applied']);
});

it('counts a report only for the version that it names', () => {
    const reports = [
        report('a', 'rejected', 12, { Candidate: 'new' }),
        report('b', 'applied', 12, { Candidate: 'none' }),
        report('c', 'applied', 12, { Candidate: 'none' }),
    ];
    expect(texts(rowsOfKey(reports, 10))).toEqual(['a canary', 'b applied', 'c applied']);
    const candidate = { ID: 'new', Prefix: 'shop/', Keys: ['shop/a'], Canaries: reports.slice(0, 2) };
    expect(texts(rowsOfCandidate(candidate, reports))).toEqual(['a rejected', 'b pending']);
});
