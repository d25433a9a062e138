import type { JSX } from 'preact';
import './Meanwhile.css';

interface MeanwhileProps {
    readonly isDeleted: boolean;
    readonly isChanged: boolean;
    readonly onCompare: () => void;
}

/** Reports a concurrent change to the key that is being edited. */
export function Meanwhile({ isDeleted, isChanged, onCompare }: MeanwhileProps): JSX.Element {
    return (
        <div role="status" class="meanwhile-place">
            {isDeleted && <p class="meanwhile">This key was deleted by someone else. Saving will create it again.</p>}
            {isChanged && !isDeleted && (
                <div class="meanwhile row">
                    <span>This key was changed by someone else while you were editing.</span>
                    <button type="button" class="button push" onClick={onCompare}>
                        Compare and merge
                    </button>
                </div>
            )}
        </div>
    );
}
