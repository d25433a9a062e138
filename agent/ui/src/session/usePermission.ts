import { useEffect, useRef, useState } from 'preact/hooks';
import { type ApiError, read, withQuery } from '../api/client';
import { checksOf } from '../api/explainAccess';
import { pause, poll } from '../api/poll';
import { useDatacenter } from '../route/router';
import { settings } from '../settings';
import { visible } from '../text/visible';
import { type Needs, type Permission, reasonFor } from './permissions';
import { useSession } from './useSession';

/** Whether the token has each permission of a list, or the reason that the check failed. */
type Decisions = readonly boolean[] | ApiError;

/** Caches results briefly, because several components on a page check the same permission. */
const cache = new Map<string, Promise<Decisions>>();
const KEPT = 3_000;

/** How soon a page notices that the token's policies have changed. */
const RECHECK_SECONDS = 15;
/** A name that is being typed is checked after this many milliseconds without a change. */
const DEBOUNCE_MS = 250;

/** Whether the current token has a permission, such as `acl`, `read`. Undefined until the check ends. */
export function usePermission(resource: string, access: Permission['access'], ifUnknown = false): boolean | undefined {
    return useAllowed([{ resource, access, segment: '' }], ifUnknown);
}

/**
 * Returns the reason that the current token may not perform an action. Returns undefined if it may, and also if that is
 * unknown, because the servers enforce the permission anyway.
 */
export function useDenial(needs: Needs): string | undefined {
    const isLoggedIn = useSession() !== null;
    return useAllowed(needs, true) === false ? visible(reasonFor(needs, isLoggedIn)) : undefined;
}

/** @param ifUnknown the result if the check fails */
function useAllowed(needs: Needs, ifUnknown: boolean): boolean | undefined {
    const decisions = useDecisions(needs);
    // Consul agents also reject `write-any`.
    return decisions instanceof Error ? ifUnknown : needs.length === 0 || decisions?.includes(true);
}

/** Checks each of the permissions. Undefined until the check ends. */
export function useDecisions(needs: readonly Permission[]): Decisions | undefined {
    const query = JSON.stringify([useDatacenter(), needs, useSession()?.secret]);
    const isChecked = settings.aclsEnabled && needs.length > 0;
    const [result, setResult] = useState<{ query: string; decisions: Decisions | undefined }>();
    const delay = useRef(0);
    useEffect(() => {
        if (!isChecked) {
            return undefined;
        }
        const end = new AbortController();
        // The poll calls this once more when it is aborted.
        const load = async () => (end.signal.aborted ? undefined : check(query));
        void pause(delay.current, end.signal).then(() =>
            poll(load, ({ value }) => setResult({ query, decisions: value }), RECHECK_SECONDS, end.signal),
        );
        delay.current = DEBOUNCE_MS;
        return () => end.abort();
    }, [query, isChecked]);
    if (!isChecked) {
        return needs.map(() => true);
    }
    return result?.query === query ? result.decisions : undefined;
}

function check(query: string): Promise<Decisions> {
    const known = cache.get(query);
    if (known !== undefined) {
        return known;
    }
    const [dc, needs] = JSON.parse(query) as [string, Needs];
    const result = read<readonly { readonly Allow: boolean }[]>(withQuery('/v1/internal/acl/authorize', { dc }), {
        method: 'POST',
        body: checksOf(needs),
        isRead: true,
    }).then(
        ({ value }) => value.map((each) => each.Allow),
        (error: ApiError) => error,
    );
    cache.set(query, result);
    setTimeout(() => cache.delete(query), KEPT);
    return result;
}
