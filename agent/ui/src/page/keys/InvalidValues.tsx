import type { JSX } from 'preact';
import type { SyntaxProblem } from '../../api/syntax';
import '../../part/FormError.css';
import { Visible } from '../../part/Visible';
import { count, counted } from '../../text/numbers';
import { problemText } from './syntaxProblems';

interface InvalidValuesProps {
    readonly problems: readonly (readonly [key: string, problem: SyntaxProblem])[];
    readonly isAccepted: boolean;
    readonly onAccept: (isAccepted: boolean) => void;
}

/** The maximum number of problems listed. The rest are only counted. */
const MAX_ITEMS = 10;

/** Lists the syntax errors in the keys of an import, duplicate or move, with a checkbox to write them anyway. */
export function InvalidValues({ problems, isAccepted, onAccept }: InvalidValuesProps): JSX.Element {
    return (
        <>
            <div class="error" role="alert">
                {problems.slice(0, MAX_ITEMS).map(([key, problem]) => (
                    <p key={key} class="text">
                        <strong>
                            <Visible text={key} />
                        </strong>{' '}
                        {problemText(problem)}
                    </p>
                ))}
                {problems.length > MAX_ITEMS && <p>and {count(problems.length - MAX_ITEMS)} more</p>}
            </div>
            <label class="row">
                <input
                    type="checkbox"
                    checked={isAccepted}
                    onChange={(event) => onAccept(event.currentTarget.checked)}
                />
                Write {counted(problems.length, 'invalid value')} anyway
            </label>
        </>
    );
}
