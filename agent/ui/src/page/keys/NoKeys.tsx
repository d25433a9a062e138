import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { readKeys } from '../../api/keys';
import { Action } from '../../part/Action';
import { Empty } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { keyPath, valuePath } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { toRead, toWriteAny } from '../../session/permissions';

/** The empty state of a folder. A URL without a trailing slash may have meant a key. */
export function NoKeys({ folder }: { folder: string }): JSX.Element {
    const datacenter = useDatacenter();
    const name = folder.slice(0, -1);
    const [isKey, setKey] = useState(false);
    useEffect(() => {
        let isWanted = true;
        if (name !== '') {
            readKeys([name], datacenter).then(
                (found) => isWanted && setKey(found.has(name)),
                () => undefined,
            );
        }
        return () => {
            isWanted = false;
        };
    }, [name, datacenter]);
    return (
        <Empty title={folder === '' ? 'No keys yet' : 'No keys in this folder'} reads={[toRead('key', folder)]}>
            {isKey && (
                <p>
                    There is a key named{' '}
                    <Link to={valuePath(name)}>
                        <Visible text={name} />
                    </Link>
                    .
                </p>
            )}
            <p>
                <Action needs={toWriteAny('key')} to={keyPath({ action: 'create', key: folder })}>
                    Create a key
                </Action>
            </p>
        </Empty>
    );
}
