/**
 * The token sent with requests. It never appears in a URL.
 *
 * Each tab holds it in session storage, unless the user chooses to stay logged in, which puts it in local storage. Tabs
 * pass a login to each other over a broadcast channel, so it ends with the last tab. A message is not enough for a
 * logout: a tab that is unloaded or on another site would miss it, and later pass its token on. So local storage counts
 * the logouts, and a tab ignores a token from before the latest one.
 */
const KEY = 'praetor-token';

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

interface StoredSession extends Session {
    /** The number of logouts when it was stored. */
    readonly logouts?: number;
}

/** A new tab sends a request, and the others offer their login. Unlike an offer, a login replaces a tab's token. */
type Message =
    { readonly kind: 'request' } | { readonly kind: 'offer' | 'login'; readonly login: StoredSession | null };

let otherTabs: BroadcastChannel | undefined;

const send = (message: Message) => otherTabs?.postMessage(message);
const announce = () => window.dispatchEvent(new Event(TOKEN_CHANGED));

/** Includes the UI's URL, because a reverse proxy can serve several clusters on one origin. */
const logoutsKey = () => `praetor-logouts ${document.baseURI}`;
const logouts = () => Number(localStorage.getItem(logoutsKey()));
const stamped = (value: Session): StoredSession => ({ ...value, logouts: logouts() });

function tabSession(): Session | null {
    const stored = JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as StoredSession | null;
    if (stored !== null && (stored.logouts ?? 0) < logouts()) {
        sessionStorage.removeItem(KEY);
        return null;
    }
    return stored;
}

export function session(): Session | null {
    return tabSession() ?? (JSON.parse(localStorage.getItem(KEY) ?? 'null') as Session | null);
}

/** The session that the user logged in with, even while this tab tries another token. */
export function ownSession(): Session | null {
    const now = session();
    return now?.before ?? now;
}

/** Whether the token outlives the open tabs. */
export function isKept(): boolean {
    return localStorage.getItem(KEY) !== null;
}

/** Logs all tabs in, or with null, out. */
export function setSession(next: Session | null, keep = false): void {
    const own = next?.before ?? next;
    const previous = ownSession();
    const isNewLogin = own?.secret !== previous?.secret || keep !== isKept();
    sessionStorage.removeItem(KEY);
    localStorage.removeItem(KEY);
    // Replacing a login also logs the previous one out.
    if (own === null || (previous !== null && previous.secret !== own.secret)) {
        localStorage.setItem(logoutsKey(), String(logouts() + 1));
    }
    if (next !== null) {
        (keep ? localStorage : sessionStorage).setItem(KEY, JSON.stringify(stamped(next)));
    }
    if (own !== null && isNewLogin) {
        // Without a token of their own, the other tabs use the one in local storage.
        send({ kind: 'login', login: keep ? null : stamped(own) });
    }
    announce();
}

/** Asks the other tabs for their login, and follows their logins and logouts. Call it once. */
export function shareSession(): void {
    otherTabs = new BroadcastChannel(`${KEY} ${document.baseURI}`);
    otherTabs.onmessage = ({ data }: MessageEvent<Message>) => {
        const own = ownSession();
        if (data.kind === 'request') {
            own !== null && !isKept() && send({ kind: 'offer', login: stamped(own) });
        } else if (data.kind === 'login' || own === null) {
            sessionStorage.setItem(KEY, JSON.stringify(data.login));
            announce();
        }
    };
    window.addEventListener('storage', ({ key }) => (key === KEY || key === logoutsKey()) && announce());
    // A page in the back/forward cache receives no storage events.
    window.addEventListener('pageshow', ({ persisted }) => persisted && announce());
    if (session() === null) {
        send({ kind: 'request' });
    }
}
