import type { JSX } from 'preact';
import './ConcurrentChange.css';

interface ConcurrentChangeProps {
    readonly isDeleted: boolean;
    readonly isChanged: boolean;
    readonly onCompare: () => void;
}

/** Reports a concurrent change to the key that is being edited. */
export function ConcurrentChange({ isDeleted, isChanged, onCompare }: ConcurrentChangeProps): JSX.Element {
    return (
        <div role="status" class="concurrent-change-slot">
            {isDeleted && (
                <p class="concurrent-change">This key was deleted by someone else. Saving will create it again.</p>
            )}
            {isChanged && !isDeleted && (
                <div class="concurrent-change row">
                    <span>This key was changed by someone else while you were editing.</span>
                    <button type="button" class="button push" onClick={onCompare}>
                        Compare and merge
                    </button>
                </div>
            )}
        </div>
    );
}
