import { useLayoutEffect, useState } from 'preact/hooks';
import { type Session, session, TOKEN_CHANGED } from './token';

/** The current session, or null if not logged in. */
export function useSession(): Session | null {
    const [value, setValue] = useState(session);
    useLayoutEffect(() => {
        const again = () => setValue(session());
        window.addEventListener(TOKEN_CHANGED, again);
        return () => window.removeEventListener(TOKEN_CHANGED, again);
    }, []);
    return value;
}
