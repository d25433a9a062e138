import type { JSX } from 'preact';

/** Warns that ACLs removed results, so that what remains is not taken for the whole. */
export function PartialResults({ what }: { what: string }): JSX.Element {
    return (
        <p class="partial" role="note">
            Your token cannot read some {what}. The health shown here covers only the rest.
        </p>
    );
}
