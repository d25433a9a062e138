import { useLayoutEffect, useState } from 'preact/hooks';

/** The phone layout breakpoint. Must match the style sheets. */
const narrow = window.matchMedia('(max-width: 760px)');

export function useNarrow(): boolean {
    const [value, setValue] = useState(narrow.matches);
    useLayoutEffect(() => {
        const read = () => setValue(narrow.matches);
        narrow.addEventListener('change', read);
        return () => narrow.removeEventListener('change', read);
    }, []);
    return value;
}
