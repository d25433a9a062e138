import type { JSX } from 'preact';
import { type Candidate, useCandidates } from '../../api/candidates';
import { useReports } from '../../api/reports';
import { Visible } from '../../part/Visible';
import { useDatacenter } from '../../route/router';
import { counted } from '../../text/numbers';
import { visible } from '../../text/visible';
import { rowsOfCandidate } from './outcomes';
import { ReportList } from './ReportList';
import { instanceOf, messageOf } from './UndoableReports';

const NAMED_KEYS = 3;

/** One card for each candidate that concerns the page, with its canaries. */
export function Candidates({ only = () => true }: { only?: (candidate: Candidate) => boolean }): JSX.Element | null {
    const candidates = useCandidates(useDatacenter()).filter(only);
    return candidates.length === 0 ? null : (
        <div class="report-cards">
            {candidates.map((candidate) => (
                <Card key={candidate.ID} candidate={candidate} />
            ))}
        </div>
    );
}

function Card({ candidate }: { candidate: Candidate }): JSX.Element {
    const { Prefix, Keys, Message } = candidate;
    const reports = useReports({ prefix: Prefix }, useDatacenter());
    const keys = Keys.length > NAMED_KEYS ? counted(Keys.length, 'key') : Keys.join(', ');
    return (
        <ReportList
            title={`Candidate for ${visible(Prefix)}`}
            rows={rowsOfCandidate(candidate, reports)}
            subject={instanceOf}
            note={
                <p class="text">
                    Canaries are trying a change to <Visible text={keys || Prefix} /> before it is stored
                    {messageOf(Message)}
                </p>
            }
        />
    );
}
