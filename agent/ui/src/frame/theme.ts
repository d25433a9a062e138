import { useLayoutEffect, useState } from 'preact/hooks';

export type Theme = 'system' | 'light' | 'dark';

const KEY = 'praetor-theme';
const system = window.matchMedia('(prefers-color-scheme: dark)');

/** The window event dispatched when the effective theme changes. */
const CHANGED = 'praetor:theme';

function chosen(): Theme {
    const value = localStorage.getItem(KEY);
    return value === 'light' || value === 'dark' ? value : 'system';
}

function apply(): void {
    const theme = chosen();
    document.documentElement.dataset.theme = theme === 'system' ? (system.matches ? 'dark' : 'light') : theme;
    window.dispatchEvent(new Event(CHANGED));
}

apply();
system.addEventListener('change', apply);

function state(): string {
    return `${chosen()} ${document.documentElement.dataset.theme}`;
}

function choose(next: Theme): void {
    if (next === 'system') {
        localStorage.removeItem(KEY);
    } else {
        localStorage.setItem(KEY, next);
    }
    apply();
}

/** The theme preference (system, light or dark), which is stored in this browser. */
export function useTheme(): [Theme, (theme: Theme) => void] {
    // A system change alters the effective theme but not the preference, so track both.
    const [, setState] = useState(state);
    useLayoutEffect(() => {
        const read = () => setState(state());
        window.addEventListener(CHANGED, read);
        return () => window.removeEventListener(CHANGED, read);
    }, []);
    return [chosen(), choose];
}
