import { useLayoutEffect, useState } from 'preact/hooks';
import { KEY, type Session, session, TOKEN_CHANGED } from './token';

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

// A persisted token is shared by all tabs, so logging out in one logs out the others.
window.addEventListener('storage', (event) => {
    if (event.key === KEY && sessionStorage.getItem(KEY) === null) {
        window.dispatchEvent(new Event(TOKEN_CHANGED));
    }
});
