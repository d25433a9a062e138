import type { ComponentType } from 'preact';
import { accessPage } from './access/pages';
import { catalogPage } from './catalog/pages';
import { Timeline } from './history/Timeline';
import { keysPage } from './keys/pages';
import { meshPage } from './mesh/pages';
import { NotFound } from './NotFound';
import { Overview } from './overview/Overview';

/** Returns the page for the path segments after the datacenter. Each page parses the rest of the URL itself. */
export function pageFor(segments: readonly string[]): ComponentType {
    if ((segments[0] || 'overview') === 'overview') {
        return Overview;
    }
    if (segments[0] === 'timeline') {
        return Timeline;
    }
    return catalogPage(segments) ?? keysPage(segments) ?? meshPage(segments) ?? accessPage(segments) ?? NotFound;
}
