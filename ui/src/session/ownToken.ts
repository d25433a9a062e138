import { ApiError, ask, withQuery } from '../api/client';
import { isKept, type Session, session, setSession } from './token';

/** Switches to another token until `restoreOwnToken` or logout. */
export function takeToken(next: Omit<Session, 'before' | 'byLogin'>): void {
    const now = session();
    const own = now?.before ?? now;
    const isOwn = own?.accessor === next.accessor;
    setSession(isOwn ? own : { ...next, byLogin: false, ...(own && { before: own }) }, isKept());
}

/** Switches back to the token that the user logged in with. */
export function takeOwnToken(): void {
    setSession(session()?.before ?? null, isKept());
}

/**
 * Forgets the token, and deletes it if an auth method issued it. Throws if the deletion fails; the token is forgotten
 * regardless.
 */
export async function logOut(): Promise<void> {
    const now = session();
    const own = now?.before ?? now;
    setSession(null);
    if (own?.byLogin) {
        try {
            await ask(withQuery('/v1/acl/logout', { dc: own.datacenter }), { method: 'POST', token: own.secret });
        } catch (fault) {
            // An expired token has already been deleted.
            if (!(fault instanceof ApiError && fault.status === 403)) {
                const reason = fault instanceof Error ? fault.message : String(fault);
                throw new Error(
                    `You are logged out, but the token could not be deleted and stays valid until it expires: ${reason}`,
                );
            }
        }
    }
}
