import type { HistoryRecord } from '../../api/history';
import { actorOf, field, instanceOf, isOfHealth } from './describe';

/** A row of a history list. */
export interface Entry {
    readonly record: HistoryRecord;
    /** The check records that are shown only on request. */
    readonly folded: HistoryRecord[];
}

/** Equal health transitions of one service share a row if they are at most this far apart, in milliseconds. */
const SAME_EVENT_MS = 60_000;

/**
 * Folds checks into the row of the instance that they were registered or deregistered with, and a run of equal health
 * transitions by one author into its newest. A drain is no health transition, so each has its own row. Pure.
 */
export function foldChecks(records: readonly HistoryRecord[]): readonly Entry[] {
    const entries = records.map((record): Entry => ({ record, folded: [] }));
    const writeKey = ({ Index, Op, Node }: HistoryRecord, instance: string) => `${Index} ${Op} ${Node}\n${instance}`;
    const owners = new Map(
        entries
            .filter(({ record }) => record.Kind === 'service' && record.Op !== 'update')
            .map((entry) => [writeKey(entry.record, entry.record.ID), entry]),
    );
    const rows: Entry[] = [];
    for (const entry of entries) {
        const { record } = entry;
        const previous = rows.at(-1);
        const owner = record.Kind === 'check' && owners.get(writeKey(record, instanceOf(record)));
        if (owner) {
            owner.folded.push(record);
        } else if (previous && isSameTransition(previous.record, record)) {
            previous.folded.push(record);
        } else {
            rows.push(entry);
        }
    }
    return rows;
}

function isSameTransition(a: HistoryRecord, b: HistoryRecord): boolean {
    return (
        isOfHealth(a) &&
        isOfHealth(b) &&
        actorOf(a) === actorOf(b) &&
        a.Name === b.Name &&
        field(a.Before, 'Status') === field(b.Before, 'Status') &&
        field(a.After, 'Status') === field(b.After, 'Status') &&
        Math.abs(Date.parse(a.Time) - Date.parse(b.Time)) <= SAME_EVENT_MS
    );
}
