import type { JSX } from 'preact';
import type { Causes } from '../../api/explain';
import type { Check } from '../../api/records';
import { Copy } from '../../part/Copy';
import { Empty } from '../../part/Problem';
import { Sentence } from '../../part/Sentence';
import { Since } from '../../part/Since';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { isFlapping, worstFirst } from '../../text/checks';
import { healthOf, isMaintenance, reasonIn } from '../../text/health';
import { formatOutput } from '../../text/output';
import { DrainTitle } from '../history/DrainTitle';
import { Flapping } from './Badges';
import './Checks.css';

interface ChecksProps {
    readonly checks: readonly Check[] | null;
    readonly causes: Causes;
    /** Whether to label node checks, for lists that mix them with instance checks. */
    readonly marksNode?: boolean;
}

/** Shows checks in full detail, most urgent first. */
export function Checks({ checks, causes, marksNode = false }: ChecksProps): JSX.Element {
    if (!checks?.length) {
        return (
            <Empty title="No health checks">
                Without a health check, it is reported as passing for as long as it is registered, even if it is down.
            </Empty>
        );
    }
    return (
        <ul class="checks card">
            {worstFirst(checks).map((check) => (
                <li key={check.CheckID}>
                    <OneCheck check={check} causes={causes} isOfNode={marksNode && check.ServiceID === ''} />
                </li>
            ))}
        </ul>
    );
}

interface OneCheckProps {
    readonly check: Check;
    readonly causes: Causes;
    readonly isOfNode: boolean;
}

function OneCheck({ check, causes, isOfNode }: OneCheckProps): JSX.Element {
    const cause = causes(check);
    const isDrain = isMaintenance(check.CheckID);
    const notes = isDrain ? reasonIn(check.Notes) : check.Notes;
    const facts = [
        isOfNode && 'node check',
        check.Sidecar && 'sidecar check',
        check.Type,
        check.Interval && `every ${check.Interval}`,
        check.Timeout && `timeout ${check.Timeout}`,
        cause?.ProbedBy && `probed by ${cause.ProbedBy}`,
    ].filter(Boolean);
    return (
        <>
            <div class="row">
                <Status health={healthOf(check)} />
                {cause && (
                    <span class="soft">
                        <Since since={cause.Since} before={cause.Before} />
                    </span>
                )}
                <h2>{isDrain ? <DrainTitle check={check} /> : <Visible text={check.Name || check.CheckID} />}</h2>
                {isFlapping(check) && <Flapping />}
                {!isDrain && <span class="soft">{facts.join(', ')}</span>}
            </div>
            {healthOf(check) === 'other-role' && (
                <p>
                    The database works, but does not have this check’s role. The API reports the check as critical, so
                    that clients do not discover this instance.
                </p>
            )}
            {cause?.Cure && healthOf(check) !== 'other-role' && (
                <p>
                    <Sentence text={cause.Cure} />
                </p>
            )}
            {notes && (
                <p class="check-notes soft">
                    <Visible text={notes} hasLines />
                </p>
            )}
            {check.Output === '' && check.Status !== 'passing' && healthOf(check) !== 'maintenance' && (
                <p class="soft">The check has not reported any output yet.</p>
            )}
            {check.Output && (
                <div class="check-output">
                    {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long output must be scrollable by keyboard */}
                    <pre role="group" tabIndex={0} aria-label={`Output of ${check.Name || check.CheckID}`}>
                        <Visible text={formatOutput(check.Output)} hasLines />
                    </pre>
                    <Copy text={check.Output} what="output" />
                </div>
            )}
        </>
    );
}
