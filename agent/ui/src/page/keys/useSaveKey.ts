import { useLayoutEffect, useRef } from 'preact/hooks';
import { notifyError } from '../../part/notices';
import type { Needs } from '../../session/permissions';
import { useDenial } from '../../session/usePermission';

/** Makes Ctrl-S or Command-S call `onSave` instead of saving the web page, or say why the token may not. */
export function useSaveKey(needs: Needs, onSave: () => void): void {
    const denial = useDenial(needs);
    const save = useRef(onSave);
    save.current = denial === undefined ? onSave : () => notifyError(new Error(denial));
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
