import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isAbsent, useKey } from '../../api/keys';
import type { KeyPair } from '../../api/records';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { folderOf, keyPath } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { Crumbs } from './Crumbs';
import { KeyEditor } from './KeyEditor';

/** The editor for an existing key. Stays open if the key is deleted during editing. */
export function EditKey({ name }: { name: string }): JSX.Element {
    const { value, error, expires } = useKey(name, useDatacenter());
    const [known, setKnown] = useState<KeyPair | undefined>(undefined);
    if (value !== undefined && value !== known) {
        setKnown(value);
    }
    if (known !== undefined) {
        return <KeyEditor name={name} stored={value ?? known} expires={expires} isDeleted={isAbsent(error)} />;
    }
    return (
        <Page title={name.slice(folderOf(name).length)} above={<Crumbs of={name} />}>
            {isAbsent(error) && (
                <Empty title="Key not found">
                    <Link to={keyPath({ action: 'folder', key: folderOf(name) })}>Go to its folder</Link>
                </Empty>
            )}
            {error && !isAbsent(error) && <Problem error={error} />}
            {!error && <Loading />}
        </Page>
    );
}
