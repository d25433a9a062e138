import { ApiError, request, withQuery } from '../api/client';
import { isKept, ownSession, type Session, session, setSession } from './token';

/** Switches to another token until `restoreOwnToken` or logout. */
export function switchToken(next: Omit<Session, 'before' | 'byLogin'>): void {
    const own = ownSession();
    const isOwn = own?.accessor === next.accessor;
    setSession(isOwn ? own : { ...next, byLogin: false, ...(own && { before: own }) }, isKept());
}

/** Switches back to the token that the user logged in with. */
export function restoreOwnToken(): void {
    setSession(session()?.before ?? null, isKept());
}

/**
 * Forgets the token, and deletes it if an auth method issued it. Throws if the deletion fails; the token is forgotten
 * regardless.
 */
export async function logOut(): Promise<void> {
    const own = ownSession();
    setSession(null);
    if (own?.byLogin) {
        try {
            await request(withQuery('/v1/acl/logout', { dc: own.datacenter }), { method: 'POST', token: own.secret });
        } catch (error) {
            // An expired token has already been deleted.
            if (!(error instanceof ApiError && error.status === 403)) {
                const reason = error instanceof Error ? error.message : String(error);
                throw new Error(
                    `You are logged out, but the token could not be deleted and stays valid until it expires: ${reason}`,
                );
            }
        }
    }
}
