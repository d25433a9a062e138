import type { Candidate } from '../../api/candidates';
import type { Cause } from '../../api/explain';
import type { HistoryRecord } from '../../api/history';
import { isMaintenance } from '../../text/health';

/** Interprets the records of `kv sync -canary`. Pure. */

export interface Trial extends Pick<Candidate, 'Keys' | 'Canaries'> {
    /** Empty at the start. */
    readonly Outcome: string;
    readonly MoreKeys: boolean;
    readonly MoreCanaries: boolean;
}

export const trialOf = ({ Kind, After }: HistoryRecord) => (Kind === 'trial' ? (After as unknown as Trial) : undefined);

export const canariesOf = ({ Canaries }: Trial) => Canaries.map(({ ServiceID, Node }) => `${ServiceID} on ${Node}`);

/** Such as "trial started with edge-1 on app-01". */
export function trialText(trial: Trial): string {
    const [first, second] = canariesOf(trial);
    const canaries = first ? ` with ${first}${second || trial.MoreCanaries ? ' and others' : ''}` : '';
    return `trial ${trial.Outcome || `started${canaries}`}`;
}

/** A check may need this long after a trial's end to notice the damage. */
const AFTERMATH_MS = 5 * 60_000;

/**
 * Returns the records of the newest trial during which one of its canaries began to fail, which a drain is not. Both
 * lists are newest first.
 */
export function trialBehind(causes: readonly Cause[], records: readonly HistoryRecord[]): readonly HistoryRecord[] {
    const found = records.find((start) => {
        const trial = trialOf(start);
        if (trial === undefined || start.Op !== 'create') {
            return false;
        }
        // A restore ends a trial without a record of its own.
        const end = records.findLast(
            ({ Index, Kind, ID }) => Index > start.Index && (Kind === 'restore' || ID === start.ID),
        );
        // `Since` is in whole seconds.
        const from = Date.parse(start.Time) - 999;
        const to = end ? Date.parse(end.Time) + AFTERMATH_MS : Number.POSITIVE_INFINITY;
        return causes
            .filter(({ CheckID }) => !isMaintenance(CheckID))
            .filter(({ Since }) => Date.parse(Since) >= from && Date.parse(Since) <= to)
            .some(({ Node, ServiceID }) =>
                trial.Canaries.some((each) => each.Node === Node && each.ServiceID === ServiceID),
            );
    });
    return records.filter(({ ID }) => ID === found?.ID);
}
