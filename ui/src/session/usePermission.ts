import { useEffect, useState } from 'preact/hooks';
import { read, withQuery } from '../api/client';
import { useDatacenter } from '../route/router';
import { settings } from '../settings';
import { useSession } from './useSession';

/** Caches results briefly, because several components on a page check the same permission. */
const cache = new Map<string, Promise<boolean | undefined>>();
const KEPT = 3_000;

/**
 * Whether the current token has a permission, such as `key`, `write`, `app/colour`. Undefined until known. Pages use
 * this to hide or explain denied actions; the servers still enforce the permission.
 */
export function usePermission(resource: string, access: string, segment = ''): boolean | undefined {
    const datacenter = useDatacenter();
    const accessor = useSession()?.accessor ?? '';
    const query = JSON.stringify([datacenter, accessor, resource, access, segment]);
    const [result, setResult] = useState<{ query: string; may: boolean | undefined }>();
    useEffect(() => {
        let isWanted = true;
        void checkPermission(query).then((may) => isWanted && setResult({ query, may }));
        return () => {
            isWanted = false;
        };
    }, [query]);
    return result?.query === query ? result.may : undefined;
}

function checkPermission(query: string): Promise<boolean | undefined> {
    if (!settings.aclsEnabled) {
        return Promise.resolve(true);
    }
    const known = cache.get(query);
    if (known !== undefined) {
        return known;
    }
    const [dc, , Resource, Access, Segment] = JSON.parse(query) as string[];
    const result = read<readonly { readonly Allow: boolean }[]>(withQuery('/v1/internal/acl/authorize', { dc }), {
        method: 'POST',
        body: [{ Resource, Access, Segment }],
    }).then(
        ({ value }) => value[0]?.Allow,
        () => undefined,
    );
    cache.set(query, result);
    setTimeout(() => cache.delete(query), KEPT);
    return result;
}
