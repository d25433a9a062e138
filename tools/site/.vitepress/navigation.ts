import { dirname, join } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { pageOf, read } from './pages';

/** The pages that list the manual, in the order of the sidebar. */
const INDEXES = ['docs/README.md', 'docs/topics.md', 'docs/internals/README.md'];

/**
 * Builds the sidebar from the indexes: `##` starts a section, `###` starts a group, and a table row that begins with
 * a link is a page. Only sections collapse, so every page is two clicks away. The first section starts open.
 */
export function sidebar(): DefaultTheme.SidebarItem[] {
    const sections: DefaultTheme.SidebarItem[] = [];
    let items: DefaultTheme.SidebarItem[] = [];
    for (const { index, line } of indexLines()) {
        const [, level, title = ''] = /^(##|###) (.*)/.exec(line) ?? [];
        const row = parseRow(index, line);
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
    // The guide's first page follows the home page, so that the site's "next" links lead through the guide.
    const top = [
        { text: 'About Praetor', link: '/overview' },
        { text: 'Start here', link: '/' },
    ];
    return [{ items: top }, ...sections.filter((section) => section.items?.length)];
}

/** Returns each page's label and description in its index, by the page's link. */
export function summaries(): Map<string, string> {
    const rows = indexLines().map(({ index, line }) => parseRow(index, line));
    return new Map(rows.filter((row) => row !== undefined).map((row) => [row.link, `${row.text} ${row.description}`]));
}

function indexLines(): { index: string; line: string }[] {
    return INDEXES.flatMap((index) =>
        read(index)
            .split('\n')
            .map((line) => ({ index, line })),
    );
}

function parseRow(index: string, line: string): { text: string; link: string; description: string } | undefined {
    const [, text = '', path, anchor = '', description = ''] =
        /^\| \[(.+?)\]\(([^#)]+)(#[^)]*)?\)(.*)/.exec(line) ?? [];
    if (path === undefined) {
        return undefined;
    }
    const page = pageOf(join(dirname(index), path)).replace(/\bindex\.md$|\.md$/, '');
    return { text, link: `/${page}${anchor}`, description };
}

/** The theme expects HTML. */
function label(markdown: string): string {
    return markdown.replaceAll('<', '&lt;').replace(/`(.+?)`/g, '<code>$1</code>');
}
