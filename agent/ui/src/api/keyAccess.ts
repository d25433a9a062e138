import { folderAround } from '../route/address';
import { settings } from '../settings';
import { ApiError, read, withQuery } from './client';

/** The limit of /v1/internal/acl/authorize. */
const MAX_CHECKS = 64;

/** Returns the keys that the token may not write. */
export async function readUnwritable(keys: readonly string[], dc: string): Promise<ReadonlySet<string>> {
    const denied = async (Access: string, names: readonly string[]) => {
        const body = names.map((Segment) => ({ Resource: 'key', Access, Segment }));
        const path = withQuery('/v1/internal/acl/authorize', { dc });
        try {
            const { value } = await read<readonly { Allow: boolean }[]>(path, { method: 'POST', body, isRead: true });
            return names.filter((_, index) => !value[index]?.Allow);
        } catch (error) {
            // An operator may have blocked this endpoint. The servers check the write anyway.
            if (error instanceof ApiError && error.isDenied) {
                return [];
            }
            throw error;
        }
    };
    const found: string[] = [];
    if (settings.aclsEnabled && (await denied('write-prefix', [folderAround(keys)])).length > 0) {
        for (let start = 0; start < keys.length; start += MAX_CHECKS) {
            found.push(...(await denied('write', keys.slice(start, start + MAX_CHECKS))));
        }
    }
    return new Set(found);
}
