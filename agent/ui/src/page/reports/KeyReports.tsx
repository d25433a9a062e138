import type { JSX } from 'preact';
import type { KeyPair } from '../../api/records';
import { useReports } from '../../api/reports';
import { useLastChange } from '../../api/useLastChange';
import { useDatacenter } from '../../route/router';
import { Candidates } from './Candidates';
import { rowsOfKey } from './outcomes';
import { UndoableReports } from './UndoableReports';

/** Shows what the instances that follow a key did with its current version. */
export function KeyReports({ pair }: { pair: KeyPair }): JSX.Element {
    const dc = useDatacenter();
    const rows = rowsOfKey(useReports({ key: pair.Key }, dc), pair.ModifyIndex);
    const record = useLastChange(rows.length === 0 ? undefined : pair, dc);
    const lastChange = record && { selection: { kind: 'key', name: pair.Key }, record };
    return (
        <>
            {rows.length > 0 && <Candidates only={({ Keys }) => Keys.includes(pair.Key)} />}
            <UndoableReports title="Instances" rows={rows} otherwise={lastChange} />
        </>
    );
}
