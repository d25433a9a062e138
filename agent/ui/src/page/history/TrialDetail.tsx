import type { JSX } from 'preact';
import { Visible } from '../../part/Visible';
import { canariesOf, type Trial } from './trials';

const listOf = (names: readonly string[], hasMore: boolean) =>
    names.length === 0 ? 'not shown' : `${names.join(', ')}${hasMore ? ' and more' : ''}`;

export function TrialDetail({ trial }: { trial: Trial }): JSX.Element {
    return (
        <div class="diff-note text">
            <p>
                Keys: <Visible text={listOf(trial.Keys, trial.MoreKeys)} />
            </p>
            <p>
                Canaries: <Visible text={listOf(canariesOf(trial), trial.MoreCanaries)} />
            </p>
            <p class="soft">History does not record the values of a trial.</p>
        </div>
    );
}
