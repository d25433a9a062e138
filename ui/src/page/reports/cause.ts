import type { HistoryRecord, Selection } from '../../api/history';
import type { Report } from '../../api/reports';
import { commonFolder } from '../history/syncs';

/** Works out which change an instance rejects. Pure. */

/** The number of recent records in which to look for it. */
export const SEARCHED_RECORDS = 100;

export interface Cause {
    /** One of the change's records. */
    readonly record: HistoryRecord;
    readonly keys: number;
    /** Whether the change may have more keys. */
    readonly isPartial: boolean;
    /** The narrowest selection that has all of them. */
    readonly selection: Selection;
}

/**
 * An instance repeats its rejection after every later change, so the newest change need not be the cause. The newest
 * change of a key that the reason names is therefore preferred. The write that first filled the prefix is not: a reason
 * may name a key that nobody has edited since, and undoing that write would delete the configuration.
 *
 * @param records of the report's prefix up to its index, newest first
 */
export function causeOf(
    { Prefix, Reason }: Pick<Report, 'Prefix' | 'Reason'>,
    records: readonly HistoryRecord[],
): Cause | undefined {
    // A plain word may match a key by chance. Properties have dots where their keys have slashes.
    const dotted = (name: string) => `.${name.replaceAll('/', '.')}`;
    const names = (Reason.match(/[\w-]+(?:[./][\w-]+)+/g) ?? []).map(dotted);
    const edits = records.filter(({ Before, After }) => !Before || !After || Before.Value !== After.Value);
    const later = edits.filter(({ Op, Index }) => Op !== 'create' || Index !== records.at(-1)?.Index);
    const record = later.find(({ Name }) => names.some((name) => dotted(Name).endsWith(name))) ?? edits[0];
    if (record === undefined) {
        return undefined;
    }
    const change = records.filter(({ Index }) => Index === record.Index);
    const isPartial = records.length >= SEARCHED_RECORDS && records.at(-1)?.Index === record.Index;
    const folder = isPartial ? '' : commonFolder(change);
    const selection =
        change.length === 1 && !isPartial
            ? { kind: 'key', name: record.Name }
            : { kind: 'key', prefix: folder.startsWith(Prefix) ? folder : Prefix };
    return { record, keys: change.length, isPartial, selection };
}
