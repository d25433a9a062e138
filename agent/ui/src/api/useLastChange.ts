import { withQuery } from './client';
import { HISTORY, type HistoryRecord } from './history';
import type { KeyPair } from './records';
import { useFetched } from './useFetched';

/** The record of a key's current version. There is none if history is off, excludes the key, or has expired. */
export function useLastChange(pair: KeyPair | undefined, dc: string): HistoryRecord | undefined {
    const path = pair && withQuery(HISTORY, { kind: 'key', name: pair.Key, limit: 1, dc });
    return useFetched<readonly HistoryRecord[]>(path, pair?.ModifyIndex)?.find(
        ({ Index }) => Index === pair?.ModifyIndex,
    );
}
