import type { Report } from '../../api/reports';
import { count } from '../../text/numbers';

/** Works out what reports say about the current configuration. Pure. */

/** The most urgent comes first. */
const OUTCOMES = ['rejected', 'restart-needed', 'pending', 'applied'] as const;

export type Outcome = (typeof OUTCOMES)[number];

export interface ReportRow {
    readonly report: Report;
    readonly outcome: Outcome;
}

export const LABELS: Readonly<Record<Outcome, string>> = {
    rejected: 'Rejected',
    'restart-needed': 'Restart needed',
    pending: 'Not reported yet',
    applied: 'Applied',
};

const byUrgency = (a: ReportRow, b: ReportRow) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome);

/** One row for each prefix that an instance follows. */
export function rowsOfInstance(reports: readonly Report[]): readonly ReportRow[] {
    return reports
        .map((report): ReportRow => ({ report, outcome: report.Pending ? 'pending' : report.Status }))
        .sort(byUrgency);
}

/** One row for each instance that follows a key, with its most urgent outcome for the version at `modifyIndex`. */
export function rowsOfKey(reports: readonly Report[], modifyIndex: number): readonly ReportRow[] {
    const rows = reports.map((report): ReportRow => {
        // The reports may have been loaded before the key changed, so `Pending` alone could show an old "Applied".
        // A later change to another key may fix a rejection, but does not undo that this version was applied.
        const isPending = report.Index < modifyIndex || (report.Pending && report.Status !== 'applied');
        return { report, outcome: isPending ? 'pending' : report.Status };
    });
    const byInstance = new Map<string, ReportRow>();
    for (const row of rows.sort(byUrgency)) {
        const instance = JSON.stringify([row.report.Node, row.report.ServiceID]);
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
