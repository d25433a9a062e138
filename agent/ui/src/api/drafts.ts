import { useLayoutEffect } from 'preact/hooks';

/**
 * Tracks whether the page has input that the user could lose.
 *
 * A form lives only as long as the data that it was opened on, and a query normally discards its data when the token
 * expires or changes. While there is a draft, queries keep their data until they have a response for the new token.
 */
let drafts = 0;

export const hasDraft = () => drafts > 0;

/** Declares that the component holds a draft. */
export function useHoldsDraft(isHeld: boolean): void {
    useLayoutEffect(() => {
        drafts += Number(isHeld);
        return () => {
            drafts -= Number(isHeld);
        };
    }, [isHeld]);
}
