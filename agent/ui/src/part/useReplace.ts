import { useCallback } from 'preact/hooks';
import { useNavigate } from '../route/router';

/** Navigates by replacing the history entry, so Back does not return to a deleted object or a submitted form. */
export function useReplace(): (path: string) => void {
    const go = useNavigate();
    return useCallback(
        (path) => {
            go(path, true);
            window.scrollTo(0, 0);
        },
        [go],
    );
}
