import type { JSX } from 'preact';
import { parseKeyPlace } from '../../route/address';
import { useAddress } from '../../route/router';
import { EditKey } from './EditKey';
import { Folder } from './Folder';
import { NewKey } from './NewKey';

/** Routes to a folder, the key editor or the new key form. */
export function Keys(): JSX.Element {
    const { segments, query } = useAddress();
    const { action, key } = parseKeyPlace(segments.slice(1), query.get('key'));
    if (action === 'edit') {
        return <EditKey key={key} name={key} />;
    }
    return action === 'create' ? <NewKey key={key} folder={key} /> : <Folder folder={key} />;
}
