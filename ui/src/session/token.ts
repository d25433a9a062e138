/**
 * The token sent with requests. It is held in session storage, so it ends with the tab unless the user chooses to stay
 * logged in. It never appears in a URL.
 */
export const KEY = 'praetor-token';

/** The window event dispatched when the token changes. */
export const TOKEN_CHANGED = 'praetor:token';

export interface Session {
    readonly secret: string;
    readonly accessor: string;
    /** The token's display name: its description or the login method. */
    readonly name: string;
    /** Whether this UI obtained it from an auth method, in which case logout deletes it. */
    readonly byLogin: boolean;
    /** The datacenter of the login. Such tokens may be local to it. */
    readonly datacenter?: string;
    /** The session to return to after trying another token. */
    readonly before?: Session;
}

export function session(): Session | null {
    const text = sessionStorage.getItem(KEY) ?? localStorage.getItem(KEY);
    return text === null ? null : (JSON.parse(text) as Session);
}

/** Whether the token outlives this tab. */
export function isKept(): boolean {
    return localStorage.getItem(KEY) !== null;
}

export function setSession(next: Session | null, keep = false): void {
    sessionStorage.removeItem(KEY);
    localStorage.removeItem(KEY);
    if (next !== null) {
        (keep ? localStorage : sessionStorage).setItem(KEY, JSON.stringify(next));
    }
    window.dispatchEvent(new Event(TOKEN_CHANGED));
}
