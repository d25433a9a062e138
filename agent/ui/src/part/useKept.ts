import { useRef } from 'preact/hooks';

/**
 * Keeps the last defined value, so that a list does not vanish while its replacement loads. A permission error clears
 * it.
 */
export function useKept<T>(value: T | undefined, isDenied: boolean): T | undefined {
    const kept = useRef<T | undefined>(undefined);
    if (value !== undefined || isDenied) {
        kept.current = value;
    }
    return kept.current;
}
