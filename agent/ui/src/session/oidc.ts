import type { Token } from '../api/acl';
import { read, withQuery } from '../api/client';
import { hasDraft } from '../api/drafts';
import { basePath } from '../settings';
import { setSession } from './token';

/** An auth method of type `oidc`: /v1/praetor/oidc-methods. */
export interface OidcMethod {
    readonly Name: string;
    readonly DisplayName: string;
}

/** A login that is waiting for the provider. Session storage holds it, so only the tab that started it can finish it. */
export interface PendingLogin {
    readonly method: OidcMethod;
    readonly datacenter: string;
    readonly nonce: string;
    readonly state: string;
    readonly isKept: boolean;
    /** The URL of the page that started the login. A path alone could name another host, as `//host/` does. */
    readonly returnTo: string;
    /** Whether the login has a window of its own, which passes the token to the others and closes. */
    readonly hasOwnWindow: boolean;
}

const KEY = 'praetor-oidc-login';

/** The path that providers redirect to. */
export const CALLBACK_PATH = `${basePath}oidc/callback`;

export const labelOf = (method: OidcMethod) => method.DisplayName || method.Name;

/** Sends the browser to the provider's login page, in a new window if leaving this page would lose a draft. */
export async function startLogin(method: OidcMethod, datacenter: string, isKept: boolean): Promise<void> {
    const { origin, href } = window.location;
    // crypto.randomUUID is not available over plain HTTP.
    const nonce = crypto.getRandomValues(new Uint32Array(6)).join('-');
    const { value } = await read<{ AuthURL: string }>(withQuery('/v1/acl/oidc/auth-url', { dc: datacenter }), {
        method: 'POST',
        body: { AuthMethod: method.Name, RedirectURI: origin + CALLBACK_PATH, ClientNonce: nonce },
        token: '',
    });
    const state = new URL(value.AuthURL).searchParams.get('state') ?? '';
    const pending: PendingLogin = {
        method,
        datacenter,
        nonce,
        state,
        isKept,
        returnTo: href,
        hasOwnWindow: hasDraft(),
    };
    sessionStorage.setItem(KEY, JSON.stringify(pending));
    if (!pending.hasOwnWindow) {
        window.location.assign(value.AuthURL);
        return;
    }
    // The new window starts with a copy of this one's session storage.
    const opened = window.open();
    sessionStorage.removeItem(KEY);
    if (opened === null) {
        throw new Error('The browser blocked the login window. Allow pop-ups for this site, and try again.');
    }
    opened.opener = null;
    opened.location.assign(value.AuthURL);
}

/** Removes and returns the pending login. A state works only once. */
export function takePendingLogin(): PendingLogin | null {
    const text = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    return JSON.parse(text ?? 'null') as PendingLogin | null;
}

/** Exchanges the provider's response for a token and starts a session with it. */
export async function finishLogin(pending: PendingLogin | null, response: URLSearchParams): Promise<void> {
    // Anyone can link to the callback, so its text is shown only if it belongs to this tab's login.
    if (pending === null || pending.state !== response.get('state')) {
        throw new Error('This login was not started in this browser tab, or it has already been used.');
    }
    const { method, datacenter, nonce, state, isKept } = pending;
    const error = response.get('error');
    if (error !== null) {
        throw new Error(`${labelOf(method)} rejected the login: ${response.get('error_description') ?? error}`);
    }
    const { value } = await read<Token>(withQuery('/v1/acl/oidc/callback', { dc: datacenter }), {
        method: 'POST',
        body: { AuthMethod: method.Name, State: state, Code: response.get('code') ?? '', ClientNonce: nonce },
        token: '',
    });
    const name = `${labelOf(method)} login`;
    setSession({ secret: value.SecretID, accessor: value.AccessorID, name, byLogin: true, datacenter }, isKept);
}
