import type { JSX } from 'preact';
import { Page } from '../part/Page';
import { Empty } from '../part/Problem';
import { Link } from '../route/router';

export function NotFound(): JSX.Element {
    return (
        <Page title="Page not found">
            <Empty title="Nothing exists at this URL">
                <p>
                    Check the URL for typos. <Link to="overview">Go to Overview</Link>
                </p>
            </Empty>
        </Page>
    );
}
