import { useCallback, useLayoutEffect, useRef } from 'preact/hooks';
import { useHoldsDraft } from '../api/drafts';
import { guardPage } from '../route/router';
import { confirm } from './dialogs';

/**
 * Prompts before leaving a page with unsaved changes. Returns a function that removes the guard immediately, for pages
 * that navigate after saving.
 */
export function useUnsaved(isUnsaved: boolean): () => void {
    useHoldsDraft(isUnsaved);
    const end = useRef<(() => void) | undefined>(undefined);
    const release = useCallback(() => {
        end.current?.();
        end.current = undefined;
    }, []);
    useLayoutEffect(() => {
        if (!isUnsaved) {
            return undefined;
        }
        const free = guardPage(() =>
            confirm({
                title: 'Leave without saving?',
                text: 'Your unsaved changes will be lost.',
                action: 'Leave',
                danger: true,
            }),
        );
        // Only the browser can prompt when the tab closes or leaves the site.
        const warn = (event: BeforeUnloadEvent) => event.preventDefault();
        window.addEventListener('beforeunload', warn);
        end.current = () => {
            free();
            window.removeEventListener('beforeunload', warn);
        };
        return release;
    }, [isUnsaved, release]);
    return release;
}
