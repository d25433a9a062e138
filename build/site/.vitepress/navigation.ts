import { join } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { pageOf, read } from './pages';

/**
 * Builds the sidebar from docs/README.md: `##` starts a section, `###` starts a group, and a table row that begins with
 * a link is a page. Only sections collapse, so every page is two clicks away. The first section starts open.
 */
export function sidebar(): DefaultTheme.SidebarItem[] {
    const sections: DefaultTheme.SidebarItem[] = [];
    let items: DefaultTheme.SidebarItem[] = [];
    for (const line of read('docs/README.md').split('\n')) {
        const [, level, title = ''] = /^(##|###) (.*)/.exec(line) ?? [];
        const row = parseRow(line);
        if (level === '##') {
            items = [];
            sections.push({ text: label(title), collapsed: sections.length > 0, items });
        } else if (level === '###') {
            items = [];
            sections.at(-1)?.items?.push({ text: label(title), items });
        } else if (row !== undefined) {
            items.push({ text: label(row.text), link: row.link });
        }
    }
    const top = [
        { text: 'Overview', link: '/' },
        { text: 'All pages', link: '/docs/' },
    ];
    return [{ items: top }, ...sections.filter((section) => section.items?.length)];
}

/** Returns each page's label and description in docs/README.md, by the page's link. */
export function summaries(): Map<string, string> {
    const rows = read('docs/README.md').split('\n').map(parseRow);
    return new Map(rows.filter((row) => row !== undefined).map((row) => [row.link, `${row.text} ${row.description}`]));
}

function parseRow(line: string): { text: string; link: string; description: string } | undefined {
    const [, text = '', path, anchor = '', description = ''] =
        /^\| \[(.+?)\]\(([^#)]+)(#[^)]*)?\)(.*)/.exec(line) ?? [];
    if (path === undefined) {
        return undefined;
    }
    const page = pageOf(join('docs', path)).replace(/\bindex\.md$|\.md$/, '');
    return { text, link: `/${page}${anchor}`, description };
}

/** The theme expects HTML. */
function label(markdown: string): string {
    return markdown.replaceAll('<', '&lt;').replace(/`(.+?)`/g, '<code>$1</code>');
}
