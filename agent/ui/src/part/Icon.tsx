import type { JSX } from 'preact';

/** Stroke paths on a 20 by 20 grid. */
const PATHS = {
    overview: 'M3 10.5 10 4l7 6.5M5 9v7.5h10V9',
    services: 'M3 4.5h6v5H3zM11 4.5h6v5h-6zM3 11.5h6v5H3zM11 11.5h6v5h-6z',
    nodes: 'M3.5 4h13v5h-13zM3.5 11h13v5h-13zM6 6.5h.01M6 13.5h.01',
    keys: 'M3 5.5A1.5 1.5 0 0 1 4.5 4H8l1.5 2h6A1.5 1.5 0 0 1 17 7.5v7a1.5 1.5 0 0 1-1.5 1.5h-11A1.5 1.5 0 0 1 3 14.5z',
    access: 'M10 3l6 2.2v4.3c0 3.6-2.5 6.4-6 7.5-3.5-1.1-6-3.9-6-7.5V5.2zM7.7 10l1.7 1.7 3-3.2',
    mesh: 'M10 3a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM4.5 12.5a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM15.5 12.5a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM9 6.8l-3.5 6M11 6.8l3.5 6M6.5 14.5h7',
    clock: 'M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM10 6v4l2.8 1.8',
    settings: 'M3 6h7M14 6h3M12 4v4M3 14h3M10 14h7M8 12v4',
    search: 'M8.8 4a4.8 4.8 0 1 0 0 9.6 4.8 4.8 0 0 0 0-9.6zM12.4 12.4 16.5 16.5',
    sun: 'M10 7a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM10 2.5v1.5M10 16v1.5M2.5 10H4M16 10h1.5M4.7 4.7l1 1M14.3 14.3l1 1M15.3 4.7l-1 1M5.7 14.3l-1 1',
    moon: 'M16 11.7A6.5 6.5 0 0 1 8.3 4a6.5 6.5 0 1 0 7.7 7.7z',
    user: 'M10 4a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM4 16.5c.7-2.6 3-4 6-4s5.3 1.4 6 4',
    right: 'M8 5l5 5-5 5',
    left: 'M12 5l-5 5 5 5',
    down: 'M5 8l5 5 5-5',
    copy: 'M7.5 7.5h9v9h-9zM12.5 7.5v-4h-9v9h4',
    plus: 'M10 4.5v11M4.5 10h11',
    close: 'M5.5 5.5l9 9M14.5 5.5l-9 9',
    check: 'M4.5 10.5l3.5 3.5 7.5-8',
    trash: 'M4 6h12M8 6V4h4v2M5.5 6l.8 10.5h7.4L14.5 6M8.5 9v5M11.5 9v5',
    edit: 'M4 16l.8-3.4L13 4.4l2.6 2.6-8.2 8.2z',
    file: 'M5.5 3.5h6l3 3v10h-9zM11.5 3.5v3h3',
    lock: 'M5 9.5h10v7H5zM7 9.5V7a3 3 0 0 1 6 0v2.5',
    download: 'M10 3.5v9M6 9l4 4 4-4M4 16.5h12',
    upload: 'M10 13V4M6 7.5l4-4 4 4M4 16.5h12',
    more: 'M5 10h.01M10 10h.01M15 10h.01',
    leader: 'M4 15h12M4 12.5 3 6l4 3 3-5 3 5 4-3-1 6.5z',
    link: 'M11 4h5v5M16 4l-7 7M13 11v5H4V7h5',
} as const;

export type IconName = keyof typeof PATHS;

/** A decorative icon, hidden from screen readers. The adjacent text must carry its meaning. */
export function Icon({ name, size = 18 }: { name: IconName; size?: number }): JSX.Element {
    return (
        <svg class="icon" width={size} height={size} viewBox="0 0 20 20" aria-hidden="true" focusable="false">
            <path
                d={PATHS[name]}
                fill="none"
                stroke="currentColor"
                stroke-width="1.5"
                stroke-linecap="round"
                stroke-linejoin="round"
            />
        </svg>
    );
}
