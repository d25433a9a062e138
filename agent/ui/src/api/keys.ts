import { useEffect, useMemo, useState } from 'preact/hooks';
import { session } from '../session/token';
import { settings } from '../settings';
import { readsFor } from '../text/keyTransactions';
import { ApiError, type ApiResponse, read, request, withQuery } from './client';
import { levelOf, pathAround, pathOfKey } from './keyPaths';
import { NOTHING } from './LiveRead';
import { type Live, refresh, useLive } from './live';
import type { KeyPair } from './records';

interface Results {
    readonly Results: readonly { readonly KV: KeyPair }[] | null;
}

/** Whether the servers said that a key or prefix does not exist. A 404 without an index comes from a proxy. */
export const isAbsent = (error: unknown): boolean =>
    error instanceof ApiError && error.status === 404 && error.index > 0;

/** Reads keys in as many requests as needed. Omits keys that do not exist or that the token cannot read. */
export async function readKeys(
    keys: readonly string[],
    datacenter: string,
    options: { isConsistent?: true; signal?: AbortSignal } = {},
): Promise<Map<string, KeyPair>> {
    const { isConsistent, ...call } = options;
    const found = new Map<string, KeyPair>();
    for (const body of readsFor(keys)) {
        const path = withQuery('/v1/txn', { consistent: isConsistent, dc: datacenter });
        const { value } = await read<Results>(path, { ...call, method: 'PUT', body, isRead: !isConsistent });
        for (const { KV } of value.Results ?? []) {
            if (KV.ModifyIndex > 0) {
                found.set(KV.Key, KV);
            }
        }
    }
    return found;
}

export interface KeyTree {
    readonly pairs: readonly KeyPair[];
    /** Says that ACLs hide other keys with the prefix, or that they may. */
    readonly warning: string | undefined;
}

/** Reads all keys with the given prefix, including their values. */
export async function readTree(prefix: string, dc: string): Promise<KeyTree> {
    const path = pathOfKey(prefix);
    const body = [{ KV: { Verb: 'get-tree', Key: prefix } }];
    const { value, isFiltered } = await (path === undefined
        ? read<Results>(withQuery('/v1/txn', { dc }), { method: 'PUT', body, isRead: true }).then((response) => ({
              ...response,
              value: (response.value.Results ?? []).map(({ KV }) => KV),
          }))
        : emptyIfNotFound(read<readonly KeyPair[]>(withQuery(path, { recurse: true, dc }))));
    // Servers do not tell an anonymous caller that they removed results.
    const mayBeFiltered = settings.aclsEnabled && (session() === null || value.length === 0);
    const doubt = mayBeFiltered ? 'ACLs may hide keys in this folder from you.' : undefined;
    return { pairs: value, warning: isFiltered ? 'ACLs hide some keys in this folder from your token.' : doubt };
}

/** Returns the milliseconds until a key expires: Infinity if it has no TTL, and undefined if it does not exist. */
export async function readTimeLeft(key: string, dc: string): Promise<number | undefined> {
    const path = pathOfKey(key);
    if (path === undefined) {
        // Only a URL can set a TTL.
        return Infinity;
    }
    try {
        const response = await request(withQuery(path, { raw: true, dc }));
        await response.arrayBuffer();
        const expires = response.headers.get('X-Praetor-Expires');
        // The browser's clock may be wrong.
        const now = Date.parse(response.headers.get('Date') ?? '') || Date.now();
        return expires === null ? Infinity : Date.parse(expires) - now;
    } catch (error) {
        if (isAbsent(error)) {
            return undefined;
        }
        throw error;
    }
}

const PARALLEL_READS = 4;

/** Returns the deadlines of the keys that have a TTL, by the browser's clock. Only a read of a single key has one. */
export async function readDeadlines(
    keys: readonly string[],
    dc: string,
    onProgress: (done: number, of: number) => void,
): Promise<Map<string, number>> {
    const deadlines = new Map<string, number>();
    const add = async (key: string) => {
        // A key that has just disappeared may have expired, so it must not become permanent.
        const left = (await readTimeLeft(key, dc)) ?? 0;
        left < Infinity && deadlines.set(key, Date.now() + left);
    };
    for (let start = 0; start < keys.length; start += PARALLEL_READS) {
        onProgress(start, keys.length);
        await Promise.all(keys.slice(start, start + PARALLEL_READS).map(add));
    }
    return deadlines;
}

/** Lists the keys with the given prefix. The index can be used to detect later changes. */
export async function readNames(
    prefix: string,
    datacenter: string,
): Promise<{ value: readonly string[]; index: number }> {
    const path = withQuery(pathOfKey(prefix) ?? pathAround(prefix), { keys: true, dc: datacenter });
    const { value, index } = await emptyIfNotFound(read<readonly string[]>(path));
    return { value: value.filter((key) => key.startsWith(prefix)), index };
}

/** Lists a folder's direct children. */
export async function readLevel(folder: string, datacenter: string): Promise<readonly string[]> {
    const path = pathOfKey(folder);
    if (path === undefined) {
        return levelOf((await readNames(folder, datacenter)).value, folder);
    }
    const { value } = await emptyIfNotFound(
        read<readonly string[]>(withQuery(path, { keys: true, separator: '/', dc: datacenter })),
    );
    return value;
}

/** Servers return 404 instead of an empty list. */
async function emptyIfNotFound<T>(response: Promise<ApiResponse<readonly T[]>>): Promise<ApiResponse<readonly T[]>> {
    try {
        return await response;
    } catch (cause) {
        if (isAbsent(cause)) {
            return { value: [], index: (cause as ApiError).index };
        }
        throw cause;
    }
}

/** Watches a folder's direct children, in order. Folder names end with a slash. */
export function useLevel(folder: string, datacenter: string): Live<readonly string[]> {
    const path = pathOfKey(folder);
    const { value, error } = useLive<readonly string[]>(
        path === undefined
            ? withQuery(pathAround(folder), { keys: true, dc: datacenter })
            : withQuery(path, { keys: true, separator: '/', dc: datacenter }),
    );
    return useMemo(() => {
        if (isAbsent(error)) {
            return { value: [], error: undefined };
        }
        return { value: path === undefined && value ? levelOf(value, folder) : value, error };
    }, [path, value, error, folder]);
}

const TTL_REFRESH_MS = 3_000;

/** Watches one key. See `isAbsent` for a key that does not exist. */
export function useKey(key: string | undefined, datacenter: string): Live<KeyPair> {
    const direct = key === undefined ? undefined : pathOfKey(key);
    const isOdd = key !== undefined && direct === undefined;
    const path = isOdd ? withQuery(pathAround(key), { keys: true, separator: '/' }) : direct;
    const query = path && withQuery(path, { dc: datacenter });
    const { value, error, expires } = useLive<readonly unknown[]>(query);
    const hasTtl = expires !== undefined;
    // Renewing a TTL does not wake blocking queries.
    useEffect(() => {
        const timer = hasTtl && query ? setInterval(() => refresh(query), TTL_REFRESH_MS) : undefined;
        return () => clearInterval(timer);
    }, [hasTtl, query]);
    const [odd, setOdd] = useState<Live<KeyPair>>(NOTHING);
    useEffect(() => {
        if (!isOdd || (value === undefined && !isAbsent(error))) {
            return undefined;
        }
        // No path can express this key. Something under its prefix has changed, so read the key again.
        let isWanted = true;
        readKeys([key], datacenter)
            .then((found) => found.get(key) ?? Promise.reject(new ApiError(404, 'Not found.', 1)))
            .then(
                (pair) => isWanted && setOdd({ value: pair, error: undefined }),
                (cause) => isWanted && setOdd({ value: undefined, error: cause }),
            );
        return () => {
            isWanted = false;
        };
    }, [isOdd, key, value, error, datacenter]);
    return useMemo(() => {
        if (isOdd && error && !isAbsent(error)) {
            return { value: undefined, error };
        }
        if (isOdd) {
            return odd.value === undefined || odd.value.Key === key ? odd : NOTHING;
        }
        return { value: (value as readonly KeyPair[] | undefined)?.[0], error, expires };
    }, [isOdd, odd, key, value, error, expires]);
}
