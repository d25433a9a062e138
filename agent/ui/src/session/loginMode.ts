import { useLayoutEffect, useState } from 'preact/hooks';

/** Log in with a token secret, with an auth method, or by bootstrapping a new cluster. */
export type LoginMode = 'token' | 'method' | 'first';

let show: ((mode: LoginMode | undefined) => void) | undefined;

export function openLogin(): void {
    show?.('token');
}

/** Opens the login dialog on the ACL bootstrap tab. */
export function openBootstrap(): void {
    show?.('first');
}

/** Returns the mode that the login dialog was opened in, if it is open, and a function that closes it. */
export function useLoginMode(): [LoginMode | undefined, () => void] {
    const [mode, setMode] = useState<LoginMode | undefined>(undefined);
    useLayoutEffect(() => {
        show = setMode;
        return () => {
            show = undefined;
        };
    }, []);
    return [mode, () => setMode(undefined)];
}
