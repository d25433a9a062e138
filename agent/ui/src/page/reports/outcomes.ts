import type { Candidate } from '../../api/candidates';
import type { Report } from '../../api/reports';
import { count } from '../../text/numbers';

/** Works out what reports say about the current configuration. Pure. */

/** The most urgent comes first. */
const OUTCOMES = ['rejected', 'restart-needed', 'canary', 'pending', 'applied'] as const;

export type Outcome = (typeof OUTCOMES)[number];

export interface ReportRow {
    readonly report: Report;
    readonly outcome: Outcome;
}

export const LABELS: Readonly<Record<Outcome, string>> = {
    rejected: 'Rejected',
    'restart-needed': 'Restart needed',
    canary: 'On a candidate',
    pending: 'Not reported yet',
    applied: 'Applied',
};

const byUrgency = (a: ReportRow, b: ReportRow) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome);

/** A report on a candidate says nothing about the stored keys. */
function rowOf(report: Report, isPending: boolean): ReportRow {
    if ((report.Candidate ?? 'none') !== 'none') {
        return { report, outcome: report.Pending ? 'pending' : 'canary' };
    }
    return { report, outcome: isPending ? 'pending' : report.Status };
}

const idOf = ({ Node, ServiceID }: Pick<Report, 'Node' | 'ServiceID'>) =>
    JSON.stringify([Node, ServiceID]).toLowerCase();

/** One row for each prefix that an instance follows. */
export function rowsOfInstance(reports: readonly Report[]): readonly ReportRow[] {
    return reports.map((report) => rowOf(report, report.Pending)).sort(byUrgency);
}

/** One row for each instance that follows a key, with its most urgent outcome for the version at `modifyIndex`. */
export function rowsOfKey(reports: readonly Report[], modifyIndex: number): readonly ReportRow[] {
    const rows = reports.map((report): ReportRow => {
        // The reports may have been loaded before the key changed, so `Pending` alone could show an old "Applied".
        // A later change to another key may fix a rejection, but does not undo that this version was applied.
        const isPending = report.Index < modifyIndex || (report.Pending && report.Status !== 'applied');
        return rowOf(report, isPending);
    });
    return mostUrgentByInstance(rows);
}

/** One row for each canary, with what it did with the candidate. */
export function rowsOfCandidate({ ID, Keys, Canaries }: Candidate, reports: readonly Report[]): readonly ReportRow[] {
    const canaries = new Set(Canaries.map(idOf));
    return mostUrgentByInstance(
        reports
            .filter((report) => canaries.has(idOf(report)) && Keys.some((key) => key.startsWith(report.Prefix)))
            .map((report) => ({ report, outcome: report.Candidate === ID ? report.Status : 'pending' })),
    );
}

function mostUrgentByInstance(rows: ReportRow[]): readonly ReportRow[] {
    const byInstance = new Map<string, ReportRow>();
    for (const row of rows.sort(byUrgency)) {
        const instance = idOf(row.report);
        byInstance.set(instance, byInstance.get(instance) ?? row);
    }
    return [...byInstance.values()];
}

/** Counts the rows by outcome, such as "1 rejected · 2 applied". */
export function summaryOf(rows: readonly ReportRow[]): string {
    return OUTCOMES.map((outcome) => [outcome, rows.filter((row) => row.outcome === outcome).length] as const)
        .filter(([, total]) => total > 0)
        .map(([outcome, total]) => `${count(total)}\u00a0${LABELS[outcome].toLowerCase()}`)
        .join(' · ');
}
