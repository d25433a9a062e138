import type { JSX } from 'preact';
import type { Report } from '../../api/reports';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { folderOf, keyPath } from '../../route/address';
import { Link } from '../../route/router';
import { rowsOfInstance } from './outcomes';
import { ReportList } from './ReportList';

/** The prefixes that an instance follows, and what it did with their keys. */
export function InstanceReports({ reports }: { reports: readonly Report[] }): JSX.Element | null {
    return reports.length === 0 ? null : (
        <ReportList title="Configuration" rows={rowsOfInstance(reports)} subject={prefixOf} />
    );
}

/** Goes next to the instance's health, which a report never changes. */
export function ReportStatus({ reports }: { reports: readonly Report[] }): JSX.Element | null {
    switch (rowsOfInstance(reports)[0]?.outcome) {
        case 'rejected':
            return <Status health="critical" label="Configuration rejected" />;
        case 'restart-needed':
            return <Status health="warning" label="Restart needed" />;
        default:
            return null;
    }
}

function prefixOf({ Prefix, Index }: Report): JSX.Element {
    return (
        <>
            <Link to={keyPath({ action: 'folder', key: folderOf(Prefix) })}>
                {Prefix === '' ? 'All keys' : <Visible text={Prefix} />}
            </Link>{' '}
            <span class="soft">read at index {Index}</span>
        </>
    );
}
