import { parseJson, read, request, withQuery } from './client';
import { withTimeout } from './poll';

/** The history journal: /v1/praetor/history and /v1/praetor/rollback. */

export const ACL_KINDS = ['token', 'policy', 'role', 'auth-method', 'binding-rule'] as const;

/** The kinds of records that people and applications cause. `maintenance` selects the drains among the checks. */
export const CHANGES = `key,node,service,maintenance,config,trial,${ACL_KINDS},restore`;

export type Kind =
    'key' | 'node' | 'service' | 'check' | 'config' | 'trial' | 'restore' | 'leader' | (typeof ACL_KINDS)[number];

/** An object as the API shows it. */
export type Version = Readonly<Record<string, unknown>>;

export interface HistoryRecord {
    readonly Index: number;
    readonly Time: string;
    readonly Kind: Kind;
    /** For an instance or a check, the service name. For a trial, its prefix. */
    readonly Name: string;
    readonly Node: string;
    readonly ID: string;
    readonly Op: 'create' | 'update' | 'delete';
    readonly Author: {
        readonly Cause: string;
        readonly AccessorID: string;
        readonly Description: string;
        readonly Address: string;
        /** The agent that received the request. */
        readonly Node?: string;
        /** The text of `kv sync -message`. */
        readonly Message?: string;
    };
    /** A version is also null if it was erased, or predates the token's permissions. */
    readonly Before: Version | null;
    readonly After: Version | null;
    /** Whether `Before` was a key with a TTL. */
    readonly HadTTL?: boolean;
    /** In a collapsed list: how many earlier records of its series are omitted, and the time of the oldest. */
    readonly Repeats?: number;
    readonly RepeatsSince?: string;
}

export const isOfSync = ({ Kind, Author }: HistoryRecord) => Kind === 'key' && Author.Cause === 'sync';

/** Whether a rollback skips a diff's key, because it would make a temporary value permanent. */
export function isTemporary({ Kind, Op, Author, Before, HadTTL }: HistoryRecord): boolean {
    const hasEnded = Author.Cause === 'ttl' || (Author.Cause === 'session' && Boolean(Before?.Session));
    return Kind === 'key' && (HadTTL === true || (Op === 'delete' && hasEnded));
}

/** Selects objects. */
export interface Selection {
    /** Comma-separated kinds. */
    readonly kind: string;
    readonly name?: string | undefined;
    readonly prefix?: string | undefined;
    readonly node?: string | undefined;
}

export interface HistoryPage {
    /** Newest first. */
    readonly records: readonly HistoryRecord[];
    /** The index that the page is complete up to. */
    readonly index: number;
    /** The `after` parameter for the next page, if there is one. */
    readonly next: string | undefined;
    /** Changes when the token's permissions do. */
    readonly permissions: string;
    /** For a diff, the selected key prefixes that history does not record. */
    readonly excluded?: readonly string[];
}

export const HISTORY = '/v1/praetor/history';

const decodePrefix = (encoded: string) => new URLSearchParams(`p=${encoded}`).get('p') ?? '';

export async function readHistory(path: string, signal: AbortSignal): Promise<HistoryPage> {
    const response = await request(path, { signal });
    return {
        records: parseJson(await response.text()) as readonly HistoryRecord[],
        index: Number(response.headers.get('X-Consul-Index')),
        permissions: response.headers.get('X-Praetor-Permissions') ?? '',
        excluded: response.headers.get('X-Praetor-Excluded')?.split(',').map(decodePrefix) ?? [],
        next: response.headers.get('X-Praetor-Next') ?? undefined,
    };
}

const TIMEOUT_SECONDS = 30;

const readOnce = (query: Parameters<typeof withQuery>[1], signal = new AbortController().signal) =>
    withTimeout((inner) => readHistory(withQuery(HISTORY, query), inner), TIMEOUT_SECONDS, signal);

/** Reads the net changes of the selected objects after an index. */
export const readDiff = (selection: Selection, since: number, dc: string) =>
    readOnce({ ...selection, diff: true, since, dc });

/** Returns the prefixes among the selected keys that history does not record. */
export async function readExcluded(selection: Selection, dc: string): Promise<readonly string[]> {
    const { index } = await readOnce({ ...selection, limit: 1, dc });
    // A server without history fails with 410 only for an earlier index.
    return (await readDiff(selection, index - 1, dc)).excluded ?? [];
}

/** A rollback changes at most this many keys, and the pages are limited in size too. */
const MAX_WRITE_KEYS = 10_000;
const MAX_WRITE_PAGES = 8;

/** Reads the key records of the write at an index. Returns undefined if it is too large. */
export async function readWrite(index: number, dc: string, signal?: AbortSignal) {
    const records: HistoryRecord[] = [];
    let after: string | undefined;
    for (let pages = 0; pages < MAX_WRITE_PAGES && records.length < MAX_WRITE_KEYS; pages++) {
        const page = await readOnce(
            { kind: 'key', since: index - 1, until: index, limit: MAX_WRITE_KEYS, after, dc },
            signal,
        );
        records.push(...page.records);
        after = page.next;
        if (after === undefined) {
            return records;
        }
    }
    return undefined;
}

/** Restores the selected objects to index `to`, unless one changed after index `cas`. Returns how many it changed. */
export async function rollBack(selection: Selection, to: number, cas: number, dc: string): Promise<number> {
    const path = withQuery('/v1/praetor/rollback', { ...selection, to, cas, dc });
    return (await read<{ Changed: number }>(path, { method: 'PUT' })).value.Changed;
}
