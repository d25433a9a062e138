import { useState } from 'preact/hooks';

const KEY = 'praetor-shortcuts';

/** Whether single-key shortcuts are enabled. Users of speech input or dead keys may need to disable them. */
export function areShortcutsOn(): boolean {
    return localStorage.getItem(KEY) !== 'off';
}

/** The shortcut preference and its setter. It is stored in this browser. */
export function useShortcuts(): [boolean, (isOn: boolean) => void] {
    const [isOn, setOn] = useState(areShortcutsOn);
    const choose = (next: boolean) => {
        if (next) {
            localStorage.removeItem(KEY);
        } else {
            localStorage.setItem(KEY, 'off');
        }
        setOn(next);
    };
    return [isOn, choose];
}
