import type { JSX } from 'preact';
import { openLogin } from './loginMode';
import { useSession } from './useSession';

/** Opens the login dialog over the current page, which then reloads its data with the new token. */
export function LoginButton({ isTokenLost = false }: { isTokenLost?: boolean }): JSX.Element {
    const hasToken = useSession() !== null && !isTokenLost;
    return (
        <button type="button" class="button main" onClick={openLogin}>
            {hasToken ? 'Use another token' : 'Log in'}
        </button>
    );
}
