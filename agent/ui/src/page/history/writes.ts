import { type HistoryRecord, isOfSync, type Selection } from '../../api/history';
import { folderAround } from '../../route/address';
import { groupBy } from '../../text/groups';
import { count, counted } from '../../text/numbers';
import type { Entry } from './foldChecks';

/** Presents the keys of one write, such as a transaction, sync or folder deletion, as one change. Pure. */

const isSameWrite = (a: HistoryRecord, b: HistoryRecord) => a.Index === b.Index && a.Kind === 'key' && b.Kind === 'key';

/** Folds the key records of each write into its first. */
export function foldWrites(entries: readonly Entry[]): readonly Entry[] {
    const rows: Entry[] = [];
    for (const { record, folded } of entries) {
        const previous = rows.at(-1);
        if (previous && isSameWrite(previous.record, record)) {
            previous.folded.push(record);
        } else {
            rows.push({ record, folded: [...folded] });
        }
    }
    return rows;
}

/** A list that has loaded this many records of a write skips its others, which may be thousands. */
export const LISTED_KEYS = 100;

/** The index below a write that ends the list with at least `listed` records, if there is one. */
export function indexBelowLongWrite(records: readonly HistoryRecord[], listed: number): number | undefined {
    const [first, last] = [records.at(-listed), records.at(-1)];
    return first && last && isSameWrite(first, last) ? last.Index - 1 : undefined;
}

/** The deepest folder that contains all the keys. */
export const commonFolder = (records: readonly HistoryRecord[]) => folderAround(records.map(({ Name }) => Name));

const VERBS = { create: 'created', update: 'updated', delete: 'deleted' } as const;

/**
 * Such as "3 keys deleted in shop/". If records may be missing, their folder and operations are unknown, and so may be
 * their `total`.
 */
export function writeText(records: readonly HistoryRecord[], isPartial: boolean, total?: number): string {
    const where = (some: readonly HistoryRecord[]) => (commonFolder(some) ? ` in ${commonFolder(some)}` : '');
    const isSync = records.some(isOfSync);
    if (isPartial) {
        return `${count(total ?? records.length)}${total === undefined ? ' or more' : ''} keys ${isSync ? 'synced' : 'changed'}`;
    }
    return [...groupBy(records, ({ Op }) => (isSync ? 'synced' : VERBS[Op]))]
        .sort(([a], [b]) => a.localeCompare(b))
        .map(([verb, some]) => `${counted(some.length, 'key')} ${verb}${where(some)}`)
        .join(', ');
}

/** Each selection is a separate request and a separate rollback. */
const MAX_SELECTIONS = 8;

/**
 * Returns the narrowest folders and keys that cover a write, or none if there are too many. A rollback also reverts all
 * later changes in its selection, so a move selects its source and its destination instead of their parent, and the root is
 * never selected. The source comes first, so that a failure between the two rollbacks leaves both copies.
 */
export function selectionsOf(records: readonly HistoryRecord[]): readonly Selection[] {
    const deleted = records.filter(({ Op }) => Op === 'delete');
    const sides = records.some(isOfSync) ? [records] : [deleted, records.filter(({ Op }) => Op !== 'delete')];
    const groups = sides.flatMap((side) =>
        commonFolder(side) ? [side] : [...groupBy(side, ({ Name }) => Name.replace(/(?<=\/).*/s, '')).values()],
    );
    const all = groups.map((group) =>
        group.length === 1 ? { kind: 'key', name: group[0]?.Name ?? '' } : { kind: 'key', prefix: commonFolder(group) },
    ) as Selection[];
    if (all.length > MAX_SELECTIONS) {
        return [];
    }
    const covers = (outer: Selection, inner: Selection) =>
        outer.prefix !== undefined && (inner.prefix ?? inner.name ?? '').startsWith(outer.prefix);
    return all.filter(
        (each, at) => !all.some((other, position) => covers(other, each) && (position < at || !covers(each, other))),
    );
}
