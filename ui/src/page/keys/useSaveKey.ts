import { useLayoutEffect, useRef } from 'preact/hooks';

/** Makes Ctrl-S or Command-S call `onSave` instead of saving the web page. */
export function useSaveKey(onSave: () => void): void {
    const save = useRef(onSave);
    save.current = onSave;
    useLayoutEffect(() => {
        const press = (event: KeyboardEvent) => {
            if ((event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === 's') {
                event.preventDefault();
                if (!event.repeat) {
                    save.current();
                }
            }
        };
        window.addEventListener('keydown', press);
        return () => window.removeEventListener('keydown', press);
    }, []);
}
