import { useCallback, useMemo, useState } from 'preact/hooks';
import { guessFormat } from '../../text/guessFormat';
import type { Format } from '../../text/languages';

const STORED = 'praetor-formats';
/** The number of most recent choices to remember. */
const MAX_ITEMS = 300;

type Choices = readonly (readonly [key: string, format: Format])[];

function choices(): Choices {
    try {
        return JSON.parse(localStorage.getItem(STORED) ?? '[]') as Choices;
    } catch {
        return [];
    }
}

/** Returns the format last chosen for this key, or else a guess from its name and text. */
export function useFormat(key: string, text: string): [Format, (format: Format) => void] {
    const [changes, setChanges] = useState(0);
    // biome-ignore lint/correctness/useExhaustiveDependencies: each choice updates local storage
    const chosen = useMemo(() => choices().find(([each]) => each === key)?.[1], [key, changes]);
    const guessed = useMemo(() => guessFormat(key, text), [key, text]);
    const choose = useCallback(
        (format: Format) => {
            const others = choices().filter(([each]) => each !== key);
            localStorage.setItem(STORED, JSON.stringify([[key, format], ...others].slice(0, MAX_ITEMS)));
            setChanges((count) => count + 1);
        },
        [key],
    );
    return [chosen ?? guessed, choose];
}
